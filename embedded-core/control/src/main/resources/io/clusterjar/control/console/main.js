// The console's entry point: mounts the panels and starts polling.
import { takeTokenFromUrl } from './api.js';
import { initDoubleClickGuard } from './controls.js';
import { byId } from './dom.js';
import { initPopovers } from './menus/popover.js';
import { mountActions } from './panels/actions.js';
import { mountClients } from './panels/clients.js';
import { mountConnection } from './panels/connection.js';
import { mountDemo } from './panels/demo.js';
import { mountFaults } from './panels/faults.js';
import { mountHeader } from './panels/header.js';
import { mountTimeline } from './panels/timeline.js';
import { mountStage } from './stage/stage.js';
import { refresh, startPolling } from './store.js';
import { initTheme } from './theme.js';

takeTokenFromUrl();
window.addEventListener('hashchange', () => {
  takeTokenFromUrl();
  void refresh();
});
initTheme();
initPopovers();
initDoubleClickGuard();
mountConnection(byId('connection'));
mountHeader(byId('header'));
mountStage(byId('stage-panel'));
mountFaults(byId('faults-panel'));
mountClients(byId('clients-panel'));
mountTimeline(byId('timeline-panel'));
mountDemo(byId('demo-panel'));
mountActions(byId('actions-panel'));
startPolling();
