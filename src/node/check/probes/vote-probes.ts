import { setTimeout as delay } from 'node:timers/promises';
import type { RequestVote } from '../../../core/raft/messages.js';
import type { NodeId } from '../../../core/raft/node.js';
import {
  fieldOf,
  detectNamingConvention,
  readRequestVote,
  type JsonObject,
} from '../../dialect/dialect.js';
import type { Language } from '../language.js';
import type { NodeProcess } from '../node-process.js';
import { TESTED_SERVER } from '../node-under-test.js';
import { inferExtraReplyFields } from '../reply-extras.js';
import { probeTexts } from './probe-texts.js';
import {
  InconclusiveProbeError,
  assertNodeReadsTermField,
  FIRST_TERM,
  firstSuccessfulGuess,
  ownIdOf,
  SECOND_TERM,
  sendProbe,
  type ProbeFailure,
  type WithFreshNode,
} from './probe.js';

/** How long to wait for the node to start an election, in ms. */
export const ELECTION_WAIT_MS = 15_000;

const NAMINGS_TO_TRY = ['camelCase', 'snake_case', 'PascalCase', 'lowercase'] as const;

const voteIn = (term: number, candidateId: NodeId): RequestVote => ({
  term,
  candidateId,
  lastLogIndex: 0,
  lastLogTerm: 0,
});

/**
 * Finds the JSON format in which the node accepts RequestVote. `own` is the first RequestVote that the program sent, if
 * any. If `own` is missing or has no candidate id, the common formats are tried in turn.
 */
export function detectRequestVoteFormat(
  withFreshNode: WithFreshNode,
  heard: Language,
  own: JsonObject | undefined,
): Promise<Language | ProbeFailure> {
  const isShown = own !== undefined && fieldOf(own, 'candidateId') !== undefined;
  const guesses = [true, false].flatMap((hasNumericIds) =>
    NAMINGS_TO_TRY.map((naming) => ({
      ...heard,
      dialect: { ...heard.dialect, naming, hasNumericIds },
    })),
  );
  return firstSuccessfulGuess(isShown ? [heard] : guesses, (language) =>
    withFreshNode((node) => probeVotes(node, language, own, isShown)),
  );
}

/**
 * Checks that the node understands RequestVote in this format. `isShown` means that the format was copied from the
 * node's own request. A wrong vote is then a Raft bug, and is left for the test cases to report.
 */
async function probeVotes(
  node: NodeProcess,
  language: Language,
  own: JsonObject | undefined,
  isShown: boolean,
): Promise<Language> {
  const hasCalled = new Promise<void>((resolve) => {
    node.onRequest = ({ response }) => resolve(void response.destroy());
  });
  let first = await sendProbe(node, language, voteIn(FIRST_TERM, 'S2'));
  if (first.term < FIRST_TERM && own !== undefined) {
    // Probe again after the node's first election timeout, because it may ignore candidates until then (§6).
    await Promise.race([hasCalled, delay(ELECTION_WAIT_MS, null, { ref: false })]);
    first = await sendProbe(node, language, voteIn(FIRST_TERM, 'S2'));
  }
  const second = await sendProbe(node, language, voteIn(SECOND_TERM, 'S2'));
  assertNodeReadsTermField(first, second, own);
  const agreed = {
    ...language,
    voteExtras: inferExtraReplyFields(first, second, ownIdOf(node, language)),
  };
  const isGranted = first.isAccepted || second.isAccepted;
  if (own !== undefined && isShown) {
    const { lastLogIndex, lastLogTerm } = readRequestVote(own, TESTED_SERVER, language.dialect);
    const startsEmpty = lastLogIndex === 0 && lastLogTerm === 0;
    if (!isGranted && !startsEmpty)
      throw new InconclusiveProbeError(probeTexts.logIsNotEmpty(own), first);
    const ownId = String(fieldOf(own, 'candidateId'));
    const knowsIds = language.dialect.idPattern !== '{id}' || ownId === '0';
    if (!isGranted && !knowsIds)
      throw new InconclusiveProbeError(probeTexts.unknownIds(own), first);
    return agreed;
  }
  if (!isGranted) throw new InconclusiveProbeError(probeTexts.refusesVote, first);
  const rival = await sendProbe(node, language, voteIn(SECOND_TERM, 'S3'), { mayOmitFalse: true });
  if (rival.isAccepted)
    throw new InconclusiveProbeError(probeTexts.ignoresCandidate, second, rival);
  const granted = first.isAccepted ? first : second;
  if (detectNamingConvention(granted.reply) !== language.dialect.naming)
    throw new InconclusiveProbeError(probeTexts.otherSpelling, granted);
  return agreed;
}
