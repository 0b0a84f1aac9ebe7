// The timeline, actions and demo panels. One file registers all suites, so that they share a JVM and a browser.
import { actionsTests } from './panels/actions.js';
import { demoTests } from './panels/demo.js';
import { detourTests } from './panels/detours.js';
import { markTests } from './panels/marks.js';
import { storyTests } from './panels/stories.js';
import { timelineTests } from './panels/timeline.js';
import { useConsole } from './support/harness.js';

const harness = useConsole(['--masters', '3', '--replicas', '1', '--seed', '1']);

timelineTests(harness);
actionsTests(harness);
demoTests(harness);
storyTests(harness);
detourTests(harness);
markTests(harness);
