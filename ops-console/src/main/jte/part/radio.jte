@param String name
@param String value
@param String chosen
@param String label
<label><input type="radio" name="${name}" value="${value}" required checked="${value.equals(chosen)}"> ${label}</label>
