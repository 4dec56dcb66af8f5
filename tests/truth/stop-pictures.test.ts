// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { withLostMessages } from '../../src/app/diagrams/stage/messages/messages-in-flight.js';
import { subjectMessagesOf } from '../../src/app/diagrams/subject/message-subject.js';
import { openScenario } from '../../src/app/features/course/scenarios/open-scenario.js';
import {
  visibleHighlight,
  visibleStruckOutEntries,
} from '../../src/app/store/playback/visible-highlight.js';
import { DEFAULT_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { createConsoleApi } from '../../src/app/store/console-api.js';
import { isInFlight, type Exchange } from '../../src/core/simulation/exchange.js';
import { localizeText } from '../../src/i18n/localized-text.js';
import type { Highlight } from '../../src/teaching/annotations/annotation-types.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import { SCENARIO_NAMES } from '../../src/teaching/scenarios/scenario-names.js';
import { returningVisitorPreferences } from '../support/preferences.js';

/** A stop as it looks when a link opens it. */
interface StopPicture {
  readonly place: string;
  readonly text: string;
  readonly highlight: Highlight | null;
  readonly hasStruckEntries: boolean;
  readonly messages: readonly Exchange[];
}

const pictures: StopPicture[] = [];

beforeAll(async () => {
  for (const name of SCENARIO_NAMES) {
    const { stops = [], end } = loadScenario(name).runDescription ?? {};
    if (end === undefined) continue;
    const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
    openScenario(page, name);
    for (const { at, title, why = '' } of [...stops, end]) {
      await createConsoleApi(page).seek(at);
      const state = page.store.getState();
      const highlight = visibleHighlight(state);
      pictures.push({
        place: `${name} at ${at} ms`,
        hasStruckEntries: visibleStruckOutEntries(state).length > 0,
        text: `${localizeText(title ?? '', 'en')} ${localizeText(why, 'en')}`,
        highlight,
        messages: withLostMessages(state.moment.world.exchanges, subjectMessagesOf(state)).filter(
          isInFlight,
        ),
      });
    }
  }
});

const hasAnnotation = ({ highlight }: StopPicture, kind: string): boolean =>
  highlight?.events.some(({ annotations }) =>
    annotations.some((annotation) => annotation.kind === kind),
  ) ?? false;

describe('A stop that is opened directly', () => {
  it.each<[string, RegExp, (picture: StopPicture) => boolean]>([
    [
      'a lost message',
      /(heartbeat|reply|messages?)[^.,]* (is|are) lost|never gets the replies|requests reach nobody/,
      ({ messages }) => messages.some(({ lost }) => lost !== null),
    ],
    [
      'a lost reply',
      /reply[^.,]* is lost|never gets the replies/,
      ({ messages }) => messages.some(({ lost, phase }) => lost !== null && phase === 'reply'),
    ],
    [
      'a message on its way',
      /on (the|its) way|in flight|about to arrive|held up|S\d (sends|forwards) (?!no |a read)/,
      ({ messages }) => messages.some(({ lost }) => lost === null),
    ],
    [
      'an overwrite',
      /S\d (deletes|overwrites)|(is|has) overwritten|are deleted/,
      ({ hasStruckEntries }) => hasStruckEntries,
    ],
    [
      'a leader that steps down',
      /S\d[^.]* steps down|makes S\d step down/,
      (picture) => hasAnnotation(picture, 'crown'),
    ],
  ])('shows %s if its text mentions one', (_, pattern, isShown) => {
    const telling = pictures.filter(({ text }) => pattern.test(text));
    expect(telling.length).toBeGreaterThan(0);
    expect(telling.filter((picture) => !isShown(picture)).map(({ place }) => place)).toEqual([]);
  });
});
