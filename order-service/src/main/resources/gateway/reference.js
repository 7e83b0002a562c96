// Swagger UI has dark colors, but only its top bar, which this page omits, turns them on.
const dark = matchMedia("(prefers-color-scheme: dark)");
const followColors = () => document.documentElement.classList.toggle("dark-mode", dark.matches);
dark.addEventListener("change", followColors);
followColors();

SwaggerUIBundle({
    dom_id: "#reference",
    url: "openapi.json",
    deepLinking: true,
    defaultModelsExpandDepth: 0,
    displayRequestDuration: true,
    // By default, Swagger UI sends the document's URL to an online validator.
    validatorUrl: null,
    // The default theme's numbers have too little contrast.
    syntaxHighlight: {theme: "tomorrow-night"},
    // Screen readers cannot use a link inside an operation's button. The address bar still follows the open operation.
    plugins: [({React}) => ({
        wrapComponents: {DeepLink: Link => props => React.createElement(Link, {...props, enabled: false})},
    })],
});
