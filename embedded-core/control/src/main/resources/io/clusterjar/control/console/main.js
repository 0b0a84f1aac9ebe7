// The console's entry point: mounts the panels and starts polling.
import { takeTokenFromUrl } from './api.js';
import { byId } from './dom.js';
import { mountActions } from './panels/actions.js';
import { mountDemo } from './panels/demo.js';
import { mountTimeline } from './panels/timeline.js';
import { refresh, startPolling } from './store.js';
import { initTheme } from './theme.js';

takeTokenFromUrl();
window.addEventListener('hashchange', () => {
  takeTokenFromUrl();
  void refresh();
});
initTheme();
mountTimeline(byId('timeline-panel'));
mountDemo(byId('demo-panel'));
mountActions(byId('actions-panel'));
startPolling();
