import { fieldOf, type JsonObject } from '../../dialect/dialect.js';
import { withoutQuery } from '../../dialect/routes.js';
import type { HttpNodeContext } from '../http-node.js';
import type { NodeProcess } from '../node-process.js';
import { ProgramError } from '../node-under-test.js';
import { detectAppendEntriesFormat } from './append-probes.js';
import { acknowledge, electNode } from './elect-node.js';
import { hasProbeCommand, PROBE_COMMAND } from './entry-guesses.js';
import { detectHeartbeatForm } from './heartbeat-probes.js';
import { probeTexts } from './probe-texts.js';
import { isProbeFailure, catchProbeFailure, type WithFreshNode } from './probe.js';
import { detectRequestVoteFormat } from './vote-probes.js';

/**
 * Determines the program's remaining routes and JSON format, and verifies them with probe requests. The probes are
 * chosen so that a correct reply differs from a reply made of default values. Rejects with a `ProgramError` that says
 * what the program did not understand.
 */
export async function agreeOnLanguage(
  withFreshNode: WithFreshNode,
  context: HttpNodeContext & { withFirstOutput(sentence: string): string },
  sampleEntry: JsonObject | undefined,
): Promise<void> {
  const { translator, routes } = context;
  const { heard } = translator;
  const voteRoute = routes.vote ?? translator.language.voteRoute;
  const ofVotes = await detectRequestVoteFormat(
    withFreshNode,
    { ...translator.language, voteRoute },
    heard.vote?.body,
  );
  if (isProbeFailure(ofVotes)) {
    const conclusion = heard.vote
      ? probeTexts.notUnderstood('RequestVote')
      : context.withFirstOutput(probeTexts.speaksNoRaft(context.notes.values()));
    throw new ProgramError(`${ofVotes.message}\n${conclusion}`);
  }
  translator.adopt(ofVotes);
  const ownEntries: JsonObject[] = [];
  // Ignore a crash here. The test cases will report it.
  if (heard.vote)
    await catchProbeFailure(
      withFreshNode((process) => listenToLeader(process, context, ownEntries)),
    );
  const samples = {
    named: sampleEntry,
    own: ownEntries.find(hasProbeCommand) ?? ownEntries.at(-1),
  };
  const language = await detectAppendEntriesFormat(withFreshNode, ofVotes, heard, routes, samples);
  if (isProbeFailure(language))
    throw new ProgramError(`${language.message}\n${probeTexts.notUnderstood('AppendEntries')}`);
  const refusesCommands =
    routes.submit !== undefined && context.notes.has(withoutQuery(routes.submit));
  translator.adopt({ ...language, refusesCommands });
  const heartbeatForm = await catchProbeFailure(detectHeartbeatForm(withFreshNode, context));
  if (!isProbeFailure(heartbeatForm)) translator.adopt({ ...translator.language, heartbeatForm });
}

/** Elects the node, so that the translator can record its AppendEntries. Adds the entries that it sends to `entries`. */
async function listenToLeader(
  process: NodeProcess,
  context: HttpNodeContext,
  entries: JsonObject[],
): Promise<void> {
  const { translator, routes } = context;
  const leader = await electNode(process, context, (call) => {
    entries.push(...((fieldOf(translator.bodyOf(call.request), 'entries') ?? []) as JsonObject[]));
    acknowledge(call);
  });
  if (leader === null || !routes.submit) return;
  leader.submit(PROBE_COMMAND);
  await leader.waitUntil(() => entries.some(hasProbeCommand));
}
