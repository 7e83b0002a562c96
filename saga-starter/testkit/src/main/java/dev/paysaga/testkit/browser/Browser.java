package dev.paysaga.testkit.browser;

import java.io.File;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.support.ui.WebDriverWait;

/** Chromium with its driver, as Debian and others package them. Both are found on the {@code PATH}. */
public final class Browser implements AutoCloseable {

    /** Why tests in a browser are skipped. */
    public static final String MISSING = "chromium and chromedriver are not on the PATH";

    private final ChromeDriver driver;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    /** Whether both programs are installed. {@code -Dpaysaga.browser=required} makes a missing one an error. */
    public static boolean isInstalled() {
        boolean installed =
                program("chromium").isPresent() && program("chromedriver").isPresent();
        if (!installed && "required".equals(System.getProperty("paysaga.browser"))) {
            throw new IllegalStateException(MISSING + ", and paysaga.browser=required");
        }
        return installed;
    }

    /** Starts a browser without a window. */
    public static Browser start() {
        // Selenium would look for newer versions in the network.
        System.setProperty("SE_OFFLINE", "true");
        var options = new ChromeOptions();
        options.setBinary(program("chromium").orElseThrow());
        options.addArguments(
                "--headless",
                "--disable-gpu",
                "--window-size=1280,900",
                "--hide-scrollbars",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-first-run");
        if ("root".equals(System.getProperty("user.name"))) {
            options.addArguments("--no-sandbox"); // Chromium's sandbox refuses to run as root
        }
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(program("chromedriver").orElseThrow())
                .usingAnyFreePort()
                .build();
        return new Browser(new ChromeDriver(service, options));
    }

    private static Optional<File> program(String name) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> new File(folder, name))
                .filter(File::canExecute)
                .findFirst();
    }

    /** The driver, for what this class does not offer. */
    public ChromeDriver driver() {
        return driver;
    }

    /** Makes pages choose their dark or light colors, from now on. */
    public void prefer(Theme theme) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme.media))));
    }

    /** The colors that a person prefers. */
    public enum Theme {
        LIGHT("light"),
        DARK("dark");

        private final String media;

        Theme(String media) {
            this.media = media;
        }
    }

    /** Waits until an element is there, also across pages, and returns the first one. */
    public WebElement await(String selector, Duration atMost) {
        By wanted = By.cssSelector(selector);
        new WebDriverWait(driver, atMost)
                .withMessage(() -> selector + " on a page with: "
                        + driver.findElement(By.tagName("html")).getText())
                .until(any -> !driver.findElements(wanted).isEmpty());
        return driver.findElement(wanted);
    }

    /** What the browser complained about since the last call: failed scripts and requests, and breaches of the content policy. */
    public List<String> problems() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .toList();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
