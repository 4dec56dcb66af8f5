import type { AppendEntries, RequestVote } from '../../../core/raft/messages.js';
import {
  COMMIT_FIELDS,
  commitFieldOf,
  fieldOf,
  rpcDiscriminatorFieldsOf,
  type Dialect,
  type JsonObject,
} from '../../dialect/dialect.js';
import {
  guessAppendRoutes,
  HEARTBEAT_ROUTE_REGEX,
  type UserSpecifiedRoutes,
} from '../../dialect/routes.js';
import { commandForPeer } from '../case-commands.js';
import type { Language } from '../language.js';
import type { NodeProcess } from '../node-process.js';
import { NoReplyError } from '../node-under-test.js';
import {
  copyHints,
  findUnexplainedFields,
  followOwnLog,
  inferExtraReplyFields,
  type ExtraReplyFieldsBuilder,
} from '../reply-extras.js';
import type { RpcBodyTranslator } from '../translator.js';
import { guessEntryFormats, type EntrySamples } from './entry-guesses.js';
import { probeTexts } from './probe-texts.js';
import {
  InconclusiveProbeError,
  assertNodeReadsTermField,
  FIRST_TERM,
  firstSuccessfulGuess,
  isProbeFailure,
  catchProbeFailure,
  ownIdOf,
  SECOND_TERM,
  sendProbe,
  type ProbeFailure,
  type WithFreshNode,
} from './probe.js';

/*
 * Probes how the program expects AppendEntries. If the program's own requests have shown a field's format, a wrong
 * reply about that field is a bug, which the test cases report.
 */

type Heard = RpcBodyTranslator['heard'];

/** No follower in a case rejects a request with a higher prevLogIndex. */
const MAX_REJECTED_INDEX = 10;

export const appendIn = (term: number, prevLogIndex: number, count: number): AppendEntries => ({
  term,
  leaderId: 'S2',
  prevLogIndex,
  prevLogTerm: prevLogIndex === 0 ? 0 : FIRST_TERM,
  entries: Array.from({ length: count }, (_, i) => ({
    term,
    command: commandForPeer(prevLogIndex + i),
  })),
  leaderCommit: 0,
});

/**
 * Finds the route and format in which the node accepts AppendEntries. A missing route means that the node is
 * unfinished, which the test cases report.
 */
export async function detectAppendEntriesFormat(
  withFreshNode: WithFreshNode,
  ofVotes: Language,
  heard: Heard,
  named: UserSpecifiedRoutes,
  samples: EntrySamples,
): Promise<Language | ProbeFailure> {
  const own = heard.entries ?? heard.heartbeat;
  const tagged = { ...ofVotes, appendTags: rpcDiscriminatorFieldsOf(own?.body ?? {}) };
  const candidates = routesToTry(ofVotes.voteRoute, heard, named);
  const served = await withFreshNode((node) => findRoute(node, tagged, candidates));
  const appendRoute = served ?? candidates[0] ?? ofVotes.appendRoute;
  const heartbeatRoute = named.heartbeat ?? ownHeartbeatRoute(heard) ?? null;
  const routed = { ...tagged, appendRoute, heartbeatRoute };
  if (served === undefined) return routed;

  const probed = await firstSuccessfulGuess(dialectsToTry(routed.dialect, heard), (dialect) =>
    withFreshNode((node) => probeHeartbeats(node, { ...routed, dialect }, own?.body)),
  );
  if (isProbeFailure(probed)) return probed;
  const { language: ofHeartbeats, followsLeader } = probed;
  // Entries cannot be probed then. No case needs them either, because the first one about the log will fail.
  if (!followsLeader) return ofHeartbeats;

  const guesses = guessEntryFormats(samples, ofHeartbeats.dialect);
  const ofEntries = await firstSuccessfulGuess(guesses, ({ isProofNeeded, ...format }) =>
    withFreshNode((node) => probeEntries(node, { ...ofHeartbeats, ...format }, isProofNeeded)),
  );
  if (isProbeFailure(ofEntries)) {
    ofEntries.message += `\n${probeTexts.entryAdvice}`;
    return ofEntries;
  }
  let language: Language = ofEntries;
  for (const probe of [probeRejections, probeLongerLog]) {
    const known = language;
    const refined = await catchProbeFailure(withFreshNode((node) => probe(node, known)));
    if (!isProbeFailure(refined)) language = refined;
  }
  return language;
}

function dialectsToTry(dialect: Dialect, { vote, entries, heartbeat }: Heard): readonly Dialect[] {
  if (vote === undefined) return [dialect, { ...dialect, firstIndex: 0, emptyLogTerm: -1 }];
  const shown = commitFieldOf({ ...heartbeat?.body, ...entries?.body });
  // A node that ignores unknown fields gets every name, and one that rejects them reveals its own.
  const guesses = shown ? [[shown]] : [COMMIT_FIELDS, ...COMMIT_FIELDS.map((name) => [name])];
  return guesses.map((commitFields) => ({ ...dialect, commitFields }));
}

function ownHeartbeatRoute({ heartbeat, entries }: Heard): string | undefined {
  if (heartbeat === undefined) return undefined;
  const differs = entries !== undefined && entries.route !== heartbeat.route;
  return differs || HEARTBEAT_ROUTE_REGEX.test(heartbeat.route) ? heartbeat.route : undefined;
}

/**
 * Returns the candidate routes for AppendEntries. Some are guesses, because a leader without entries may have used only
 * its heartbeat route.
 */
function routesToTry(
  voteRoute: string,
  heard: Heard,
  named: UserSpecifiedRoutes,
): readonly string[] {
  const known = named.append ?? heard.entries?.route;
  if (known !== undefined) return [known];
  const guesses = guessAppendRoutes(voteRoute);
  const route = heard.heartbeat?.route;
  if (route === undefined) return guesses;
  return route === named.heartbeat || HEARTBEAT_ROUTE_REGEX.test(route)
    ? [...guesses, route]
    : [route];
}

async function findRoute(node: NodeProcess, language: Language, routes: readonly string[]) {
  for (const appendRoute of routes) {
    const heartbeat = appendIn(FIRST_TERM, 0, 0);
    const result = await catchProbeFailure(
      sendProbe(node, { ...language, appendRoute }, heartbeat),
    );
    const isMissing = result instanceof NoReplyError && result.reason === 'no-route';
    if (!isMissing) return appendRoute;
  }
  return undefined;
}

async function probeHeartbeats(node: NodeProcess, language: Language, own: JsonObject | undefined) {
  const first = await sendProbe(node, language, appendIn(FIRST_TERM, 0, 0));
  const second = await sendProbe(node, language, appendIn(SECOND_TERM, 0, 0));
  assertNodeReadsTermField(first, second, own);
  const result = { language, followsLeader: second.isAccepted || second.term >= FIRST_TERM };
  if (own !== undefined && fieldOf(own, 'prevLogIndex') !== undefined) return result;
  if (!first.isAccepted && !second.isAccepted)
    throw new InconclusiveProbeError(probeTexts.rejectsHeartbeat, first);
  const afterGap = appendIn(SECOND_TERM, 5, 0);
  const gap = await sendProbe(node, language, afterGap, { mayOmitFalse: true });
  if (gap.isAccepted) throw new InconclusiveProbeError(probeTexts.ignoresPrevious, gap);
  return result;
}

/**
 * Checks that the node accepts entries in this format, and learns its extra reply fields. The probe also commits the
 * entries, because a command of the wrong type may fail only when it is applied.
 */
async function probeEntries(node: NodeProcess, language: Language, isProofNeeded: boolean) {
  const send = (request: AppendEntries) =>
    sendProbe(node, language, request, { mayOmitFalse: true });
  const first = await send(appendIn(FIRST_TERM, 0, 2));
  const learnExtras = async (): Promise<Language> => {
    const second = await send(appendIn(SECOND_TERM, 2, 5));
    if (!first.isAccepted) throw new InconclusiveProbeError(probeTexts.rejectsEntries, first);
    if (!second.isAccepted)
      throw new InconclusiveProbeError(probeTexts.losesEntries, first, second);
    return {
      ...language,
      successExtras: inferExtraReplyFields(first, second, ownIdOf(node, language)),
    };
  };
  if (!isProofNeeded) {
    const learned = await catchProbeFailure(learnExtras());
    return isProbeFailure(learned) ? language : learned;
  }
  const learned = await learnExtras();
  const commit = { ...appendIn(SECOND_TERM, 2, 0), leaderCommit: 2 };
  await send(commit);
  await send(commit);
  return learned;
}

/** Learns the hints that a follower with an empty log gives for each prevLogIndex. */
async function probeRejections(node: NodeProcess, language: Language): Promise<Language> {
  const ownId = ownIdOf(node, language);
  let term = 0;
  const send = (prevLogIndex: number, count: number) =>
    sendProbe(node, language, appendIn((term += FIRST_TERM), prevLogIndex, count), {
      mayOmitFalse: true,
    });
  const usual = inferExtraReplyFields(await send(5, 2), await send(7, 5), ownId);
  const byIndex = [usual];
  while (byIndex.length <= MAX_REJECTED_INDEX)
    byIndex.push(copyHints(await send(byIndex.length, 1), usual, ownId));
  const rejectionExtras: ExtraReplyFieldsBuilder = (request, id) =>
    (byIndex[(request as AppendEntries).prevLogIndex] ?? usual)(request, id);
  const unknownHints = findUnexplainedFields(await send(2, 3), rejectionExtras, ownId);
  return { ...language, rejectionExtras, unknownHints };
}

/** Learns which extra fields describe the node's own log, from replies that it gives with a longer log than the sender's. */
async function probeLongerLog(node: NodeProcess, language: Language): Promise<Language> {
  const send = (request: AppendEntries | RequestVote) =>
    sendProbe(node, language, request, { mayOmitFalse: true });
  await send(appendIn(FIRST_TERM, 0, 2));
  const stored = await send(appendIn(SECOND_TERM, 2, 5));
  const term = SECOND_TERM + FIRST_TERM;
  const heartbeat = await send({ ...appendIn(term, 1, 0), leaderCommit: 1 });
  if (!stored.isAccepted || !heartbeat.isAccepted) return language;
  const log = { lastIndex: 7, lastTerm: SECOND_TERM, commitIndex: 1 };
  const candidate = { candidateId: 'S3', lastLogIndex: 9, lastLogTerm: term };
  const vote = await send({ ...candidate, term: term + FIRST_TERM });
  return {
    ...language,
    successExtras: followOwnLog(language.successExtras, heartbeat, log),
    voteExtras: followOwnLog(language.voteExtras, vote, log),
  };
}
