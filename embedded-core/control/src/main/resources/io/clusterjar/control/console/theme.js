// The light or dark theme. It follows the system until the user chooses one. Canvases redraw on `themechange`.

const THEME_KEY = 'clusterjar.theme';
const systemDark = matchMedia('(prefers-color-scheme: dark)');

/** Applies the theme and follows changes of the system's. */
export function initTheme() {
  systemDark.addEventListener('change', apply);
  apply();
}

/** Switches to the other theme and stores the choice. */
export function toggleTheme() {
  localStorage.setItem(THEME_KEY, document.documentElement.dataset['theme'] === 'dark' ? 'light' : 'dark');
  apply();
}

function apply() {
  const system = systemDark.matches ? 'dark' : 'light';
  document.documentElement.dataset['theme'] = localStorage.getItem(THEME_KEY) ?? system;
  window.dispatchEvent(new Event('themechange'));
}
