// Asks who is reading unless the browser has a session already, then shows the documents that this server lists at /openapi.
const place = "#swagger-ui";

const base64 = (text) => btoa(String.fromCharCode(...new TextEncoder().encode(text)));

const show = async () => {
  const { documents } = await (await fetch("/openapi")).json();
  window.ui = SwaggerUIBundle({
    urls: documents.map(({ name, url }) => ({ name, url })),
    dom_id: place,
    deepLinking: true,
    validatorUrl: null,
    docExpansion: "none",
    showExtensions: true,
    presets: [SwaggerUIBundle.presets.apis, SwaggerUIStandalonePreset],
    plugins: [SwaggerUIBundle.plugins.DownloadUrl],
    layout: "StandaloneLayout",
  });
};

const ask = () => {
  const form = document.createElement("form");
  form.style = "max-width: 20rem; margin: 4rem auto; display: grid; gap: 1rem; font-family: sans-serif";
  form.innerHTML = `
    <label>Name <input name="user" autocomplete="username" required autofocus></label>
    <label>Password <input name="password" type="password" autocomplete="current-password" required></label>
    <button>Log in</button>
    <output></output>`;
  form.onsubmit = async (event) => {
    event.preventDefault();
    const { user, password } = Object.fromEntries(new FormData(form));
    const answer = await fetch("/api/v1/login?cookie=true", {
      method: "POST",
      headers: { Authorization: `Basic ${base64(`${user}:${password}`)}` },
    });
    if (answer.ok) {
      form.remove();
      await show();
    } else {
      form.querySelector("output").textContent = (await answer.json()).detail;
    }
  };
  document.querySelector(place).append(form);
};

window.onload = async () => ((await fetch("/api/v1/me")).ok ? show() : ask());
