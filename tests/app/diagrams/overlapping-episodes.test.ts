// @module-tag slow
import { describe, expect, it } from 'vitest';
import { choosePlayingSubject } from '../../../src/teaching/headline/playing-subject.js';
import { formatSubject } from '../../../src/app/diagrams/headline/headline-content.js';
import {
  createFirstMoment,
  momentAfterCommand,
  nextMoment,
} from '../../../src/core/history/moment.js';
import type { SimulationCommand, TimedCommand } from '../../../src/core/simulation/command.js';
import { nextEventAt, type Origin, type World } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { reportEpisode } from '../../../src/teaching/episodes/episode.js';
import { IMPROVISED_SETUPS } from '../../support/improvisations.js';

/** Parses an action such as `1000 kill S3`, which starts with its time in ms. */
function parseAction(text: string): TimedCommand {
  const [at, name = '', ...rest] = text.split(' ');
  const target = rest.join(' ');
  const fields: Record<string, object> = {
    request: { to: 'leader', command: target },
    partition: { groups: [target.split(',')] },
    transfer: { to: target },
    'heal-all': {},
  };
  return {
    at: Number(at),
    command: { do: name, ...(fields[name] ?? { node: target }) } as SimulationCommand,
  };
}

/** Lists the playing headlines during and after each event, one on each line. */
function transcript(origin: Origin, actions: string): string {
  let moment = createFirstMoment(origin);
  const texts: string[] = [];
  function read(beforeHighlight: World | null): void {
    const report = reportEpisode(moment, beforeHighlight);
    const subject = choosePlayingSubject(report, false);
    const { title, why = '' } = formatSubject({ subject, moment: report.moment }, en);
    texts.push(`${title} / ${why}`);
  }
  function playTo(time: number): void {
    while (nextEventAt(moment.world) <= time) {
      const before = moment.world;
      moment = nextMoment(moment);
      if (moment.world.event.kind === 'message') read(before);
      read(null);
    }
  }
  for (const action of actions.split(', ').map(parseAction)) {
    playTo(action.at);
    moment = momentAfterCommand(moment, action);
    read(null);
  }
  playTo(moment.world.time + 400);
  return texts.filter((text, i) => text !== texts[i - 1]).join('\n');
}

describe('When a user acts without waiting, the headline', () => {
  it.each([
    [
      'does not suggest that a write is queued',
      88103,
      'three servers',
      '1000 kill S3, 1092 partition S1, 1192 request SET x = 3',
      /S1 stored it, but cannot commit/,
    ],
    [
      'keeps a refused request during a split vote',
      88106,
      'five servers',
      '1000 kill S2, 1275 request SET x = 2, 1403 partition S2',
      /to take it\..*\nYou /,
    ],
    [
      'keeps the news of lost entries',
      88107,
      'three servers',
      '1000 partition S1, 1046 heal-all, 1139 request SET a = 3, 1139 request SET b = 3, 1139 request SET c = 3, 1157 time-out S1, 1177 time-out S3, 1219 request SET a = 6, 1219 request SET b = 6, 1219 request SET c = 6',
      /S3 has committed.* \/ 2 uncommitted entries are lost.*$/,
    ],
    [
      'answers the question about a no-op',
      88109,
      'capabilities',
      '1000 kill S2, 1235 restart S2, 1391 time-out S3, 1433 partition S3,S5, 1509 request SET x = 5, 1529 transfer S2',
      /S1 has committed its no-op/,
    ],
    [
      'says beside a catch-up what is not committed yet',
      88110,
      'typed logs',
      '0 partition S3,S5, 167 kill S4, 235 time-out S3, 410 restart S4, 436 request SET x = 5, 492 time-out S2',
      /caught up\. \/ S2 will mark entry 4 as committed if/,
    ],
    [
      'gives a deletion its own reason',
      88130,
      'typed logs',
      '0 request SET x = 1, 175 time-out S2, 199 request SET x = 3, 263 kill S2, 478 restart S2, 510 time-out S2',
      /deleted.* \/ They conflicted with the leader’s log\.$/,
    ],
    [
      'does not explain a crash with the win before it',
      88122,
      'five servers',
      '1000 partition S1,S5, 1175 time-out S4, 1221 kill S2',
      /You crashed S2(?!.*won the election)/,
    ],
    [
      'tells why a catch-up became an election',
      88128,
      'five servers',
      '1000 partition S4, 1173 request SET x = 2, 1209 heal-all',
      /S4 timed out before it heard from S1.*\n.*refused, because S4’s log/,
    ],
    [
      'tells a failed pre-vote and then the commit',
      88129,
      'capabilities',
      '1000 time-out S5, 1054 partition S3,S4, 1214 heal-all, 1246 kill S2, 1500 request SET x = 5, 1544 time-out S3',
      /S3’s pre-vote failed.*\nS5 has committed its no-op/,
    ],
  ] as const)('%s', (_, seed, setup, actions, pattern) => {
    expect(transcript({ seed, ...IMPROVISED_SETUPS[setup] }, actions)).toMatch(pattern);
  });
});
