/** Operates the cluster lab through its controls, as a reader would. */
import { expect, type Locator } from '@playwright/test';
import { messagesOf, printIntervention, type Intervention, type Time } from '../../../src/sim/index.ts';
import { runHunt, type Hunt } from '../../../src/systems/raft/hunts/index.ts';
import { button, clusterDiagram, timeField, timeSlider } from './locators.ts';

/**
 * Moves the playhead, and takes the focus out of the field so that the lab's shortcuts work. It retries because the
 * playhead can't move ahead of the simulation, or at all right after an action.
 */
export async function seek(lab: Locator, time: Time): Promise<void> {
  await expect(async () => {
    await timeField(lab).fill(String(time));
    expect(await timeSlider(lab).inputValue()).toBe(String(time));
  }).toPass();
  await lab.focus();
}

/** A server in the diagram. Its name continues with its role or status, as in `n3 down`. */
export const serverButton = (lab: Locator, name: string) =>
  button(clusterDiagram(lab), new RegExp(`^${name}\\b`));

/** Repeats a solution to a bug hunt in the lab, which must show that hunt's cluster. */
export async function performSolution(lab: Locator, hunt: Hunt, solution: string): Promise<void> {
  const runs = runHunt(hunt, solution);
  if ('message' in runs) throw new Error(runs.message);
  const { scenario, run } = runs.buggy;
  const messages = [...messagesOf(run.trace).values()];
  const actions = scenario.script.map(({ at, intervention: what }) => {
    // A script can name a message before it's sent, but a reader selects it in flight.
    if (!('nth' in what)) return { at, what };
    const { sentAt } = messages.find(
      ({ from, to, nth }) => from === what.from && to === what.to && nth === what.nth,
    )!;
    return { at: sentAt + 1, what };
  });
  await lab.getByText(/^Links, disk/).click();
  for (const { at, what } of actions.toSorted((one, other) => one.at - other.at)) {
    // A line of a script precedes the events of its millisecond, but a reader's action follows them.
    await seek(lab, Math.max(0, at - 1));
    await perform(lab, what);
  }
}

async function perform(lab: Locator, what: Intervention): Promise<void> {
  const onServer = async (name: string, label: string | RegExp) => {
    await serverButton(lab, name).click();
    await button(lab, label).click();
    await expect(lab.locator('[aria-busy="true"]')).toHaveCount(0);
  };
  const toggleLink = (from: string, to: string) => onServer(from, `Link from ${from} to ${to}`);
  switch (what.kind) {
    case 'fire':
      return onServer(what.node, 'Time out');
    case 'restart':
      return onServer(what.node, 'Restart');
    case 'crash':
      if (!what.point) return onServer(what.node, 'Crash');
      // No button crashes a server in the middle of a step.
      await lab.getByLabel('Run a scenario command').fill(printIntervention(what)[0]!);
      return button(lab, 'Apply').click();
    case 'cut':
    case 'heal':
      return toggleLink(what.from, what.to);
    case 'heal-all':
      return button(lab, 'Restore all links').click();
    case 'partition':
      for (const from of what.groups[0]!)
        for (const to of what.groups[1]!) {
          await toggleLink(from, to);
          await toggleLink(to, from);
        }
      return;
    case 'request':
      await lab.getByLabel(/^Send a command as client/).fill(String(what.command));
      return onServer(what.to, `Send to ${what.to}`);
    case 'lose':
    case 'duplicate': {
      const menu = lab.getByRole('combobox', { name: 'Message in flight' });
      const option = menu.getByRole('option', { name: `from ${what.from} to ${what.to}` }).first();
      await menu.selectOption(await option.getAttribute('value'));
      return button(lab, what.kind === 'lose' ? 'Drop' : 'Duplicate').click();
    }
    default:
      throw new Error(`This test doesn’t know the lab’s control for “${what.kind}”. Add it here.`);
  }
}
