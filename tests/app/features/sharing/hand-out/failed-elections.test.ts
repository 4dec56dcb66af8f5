import { beforeAll, describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../../src/app/diagrams/headline/current-headline.js';
import {
  findWorldsAroundStep,
  listStepTriggerMessages,
} from '../../../../../src/app/diagrams/stage/messages/step-messages.js';
import { subjectMessagesOf } from '../../../../../src/app/diagrams/subject/message-subject.js';
import { commandsToTimeOutAll } from '../../../../../src/app/features/controls/actions/time-out-all.js';
import { createScratchPage } from '../../../../../src/app/features/sharing/export/scratch-page.js';
import { currentRunPart } from '../../../../../src/app/features/sharing/hand-out/current-run-part.js';
import { toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { loadLanguage } from '../../../../../src/i18n/languages.js';
import { openAsItem, statesAtStops, textAtStop } from '../../../../support/drafted-class.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { crash, restart, timeOut, write } from '../../../../support/short-runs.js';

beforeAll(() => loadLanguage('en'));

function stepUntil(page: Raftarium, title: RegExp): Raftarium {
  for (let presses = 0; !title.test(currentHeadline(page.store.getState(), en).title); presses++) {
    expect(presses).toBeLessThan(10);
    page.stepOver(1);
  }
  return page;
}

/** Five servers at rest, of which S4 leads. */
function pageAtRest(): Raftarium {
  const page = createRaftarium({ seed: 7, nodes: 5 }, returningVisitorPreferences);
  page.seekBy(230);
  return page;
}

function pageInSplit(): Raftarium {
  const page = pageAtRest();
  page.dispatch(crash('S4'));
  page.dispatchAll(commandsToTimeOutAll(page.playhead().moment.world));
  return page;
}

function pageWithStaleCandidate(): Raftarium {
  const page = pageAtRest();
  page.dispatchAll([crash('S1'), write(1)]);
  page.seekBy(100);
  page.dispatchAll([crash('S4'), restart('S1'), timeOut('S1')]);
  return page;
}

const timesOfStops = (page: Raftarium, title: RegExp): readonly number[] =>
  statesAtStops(page)
    .filter((state) => title.test(textAtStop(state).title))
    .map(({ moment }) => moment.world.time);

describe('A failed election', () => {
  it.each([
    [/^Split vote in term.2/, pageInSplit],
    [/^S1 cannot win term.2/, pageWithStaleCandidate],
  ])('is printed at the moment of the step %s', async (title, open) => {
    const page = stepUntil(open(), title);
    const printed = createScratchPage(page);
    await currentRunPart('Run').open(printed);
    expect(timesOfStops(printed, title)).toEqual([page.playhead().time]);
  });

  it('is printed without a highlighted message if the vote is split', async () => {
    const printed = createScratchPage(stepUntil(pageInSplit(), /^Split vote/));
    await currentRunPart('Run').open(printed);
    const state = statesAtStops(printed).find((one) => textAtStop(one).title.startsWith('Split'))!;
    const { moment } = state;
    expect(subjectMessagesOf(state)).toEqual([]);
    const step = findWorldsAroundStep(state, { moment, time: moment.world.time });
    expect(listStepTriggerMessages(step)).toEqual([]);
  });

  it('has the same stop in a class', async () => {
    const title = /^Split vote in term.2/;
    const item = await openAsItem(toRunDocument(stepUntil(pageInSplit(), title)));
    expect(timesOfStops(item, title)).toEqual([273]);
  });
});
