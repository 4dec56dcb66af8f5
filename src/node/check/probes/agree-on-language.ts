import { fieldOf, type JsonObject } from '../../dialect/dialect.js';
import { withoutQuery } from '../../dialect/routes.js';
import { HttpNode, type HttpNodeContext } from '../http-node.js';
import { ProgramError, type NodeProcess } from '../node-process.js';
import type { RpcFromTestedNode } from '../node-under-test.js';
import { detectAppendEntriesFormat } from './append-probes.js';
import { hasProbeCommand, PROBE_COMMAND } from './entry-guesses.js';
import { probeTexts } from './probe-texts.js';
import { isProbeFailure, catchProbeFailure, type WithFreshNode } from './probe.js';
import { detectRequestVoteFormat, ELECTION_WAIT_MS } from './vote-probes.js';

/** The time limit in ms for a candidate to act on its votes, and for a leader to send a client's command. */
const WAIT_FOR_LEADER = 3000;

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
}

/** Elects the node, so that the translator can record its AppendEntries. Adds the entries that it sends to `entries`. */
async function listenToLeader(
  process: NodeProcess,
  context: HttpNodeContext,
  entries: JsonObject[],
): Promise<void> {
  const { translator } = context;
  const { heard } = translator;
  const calls: RpcFromTestedNode[] = [];
  const node = new HttpNode(process, context, (call) => {
    const { term } = call.request;
    calls.push(call);
    entries.push(...((fieldOf(translator.bodyOf(call.request), 'entries') ?? []) as JsonObject[]));
    if (call.path === '/request_vote') call.reply({ term, voteGranted: true });
    else call.reply({ term, success: true });
  });
  const waitUntil = async (isDone: () => boolean, ms: number) => {
    const until = node.now() + ms;
    while (!isDone() && node.now() < until) await node.waitForCall(until - node.now());
    return isDone();
  };
  const leads = () => (heard.heartbeat ?? heard.entries) !== undefined;
  if (!(await waitUntil(() => calls.length > 0, ELECTION_WAIT_MS))) return;
  if (!(await waitUntil(leads, WAIT_FOR_LEADER)) || !context.routes.submit) return;
  node.submit(PROBE_COMMAND);
  await waitUntil(() => entries.some(hasProbeCommand), WAIT_FOR_LEADER);
}
