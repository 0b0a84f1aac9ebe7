// The menu that starts a pasted fault plan or a fault mix.
import { h } from '../dom.js';
import { createForm, field, textBox } from './form.js';
import { openPopover } from './popover.js';

const EXAMPLE = '@1s+40s isolate node-1\n@5s+10s pause node-2';

/** Kept while the menu is closed, so that a plan can be edited and started again. */
const plan = textBox('textarea', { 'aria-label': 'Plan', 'rows': 6, 'required': true, 'placeholder': EXAMPLE });
/** A JavaScript number holds 15 digits exactly. */
const seed = textBox('input', { placeholder: '1', pattern: '-?[0-9]{1,15}', title: 'An integer of up to 15 digits' });
const duration = textBox('input', { placeholder: 'such as 2m' });

/** @param {HTMLElement} anchor */
export function openPlanMenu(anchor) {
  const bodyOf = () => ({
    text: plan.value, seed: seed.value ? Number(seed.value) : undefined, duration: duration.value.trim() || undefined,
  });
  openPopover({
    title: 'Start a fault plan', anchor,
    content: [createForm('Start plan', '/v1/chaos', bodyOf,
      h('p', { class: 'muted' }, 'Paste one step per line, or a mix such as standard. Heal the plan to stop it.'), plan,
      field('seed', seed, 'The seed from which a mix generates its steps.'),
      field('duration', duration, "The time until all is healed. Default: the plan's length; 1m for a mix."))],
  });
  plan.focus();
}
