import { expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import { reasonPhrase } from '../../../src/i18n/describe/reasons.js';
import { subjectTitle } from '../../../src/i18n/describe/subject-titles.js';
import { enHeadlines } from '../../../src/i18n/en/headlines.js';
import { formatPhrases, type Phrase } from '../../../src/i18n/phrases.js';
import { reportEpisode } from '../../../src/teaching/episodes/episode.js';
import { chooseReason } from '../../../src/teaching/headline/choose-reason.js';
import { choosePlayingSubject } from '../../../src/teaching/headline/playing-subject.js';
import { automatic, OUTAGE_RUNS } from '../../support/outage-runs.js';
import {
  crash,
  isolate,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

function headlineAt(moment: Moment): string {
  const subject = choosePlayingSubject(reportEpisode(moment), false);
  const reason = chooseReason(subject, moment);
  const phrases: Phrase[] = [...subjectTitle(subject)];
  if (reason !== null) phrases.push(reasonPhrase(reason));
  return formatPhrases(enHeadlines, phrases);
}

it.each<[string, readonly Move[]]>([
  [
    'S2 took over in term 2. No write was answered for 200 ms, and 3 were refused.',
    OUTAGE_RUNS['an outage with refusals'],
  ],
  [
    '1 write is committed, although its client got no answer.',
    OUTAGE_RUNS['a crash after a write has left the leader'],
  ],
  [
    '1 write got no answer, and is lost.',
    OUTAGE_RUNS['a crash before a write has left the leader'],
  ],
  ['1 is committed and 2 are lost.', OUTAGE_RUNS['a crash between two writes under way']],
  ['S1 has not heard of term 2', [automatic(50), 80, isolate('S1'), 60, timeOut('S2'), 150]],
  ['the clients’ requests are refused', [automatic(50), 80, crash('S1'), 30]],
  [
    'x = 1 has taken effect, although its client got no answer.',
    [write(1), 15, crash('S1'), timeOut('S2'), 50, write(2), 50],
  ],
])('The headline about clients says “%s”', (text, moves) => {
  expect(headlineAt(playWithLeader(moves))).toContain(text);
});

it('The headline mentions no refusal before a request has been refused', () => {
  expect(headlineAt(playWithLeader([automatic(50), 80, crash('S1'), 10]))).not.toContain('refused');
});
