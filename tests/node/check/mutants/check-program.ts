import type { AppendEntries, RequestVote } from '../../../../src/core/raft/messages.js';
import { TestCaseRunner } from '../../../../src/node/check/case-decider.js';
import {
  countsAsUndecided,
  type CaseResult,
  type FailedCaseResult,
} from '../../../../src/node/check/case-result.js';
import { CASES } from '../../../../src/node/check/cases.js';
import { checkNode } from '../../../../src/node/check/check-node.js';
import type { Language } from '../../../../src/node/check/language.js';
import { whyCheckIsInconclusive } from '../../../../src/node/check/missing-evidence.js';
import {
  FULLY_UNDERSTOOD,
  NoReplyError,
  ProgramError,
  type NodeTraits,
  type NodeUnderTest,
  type Replier,
  type RpcFromTestedNode,
  type StartNode,
} from '../../../../src/node/check/node-under-test.js';
import {
  guessEntryFormats,
  PROBE_COMMAND,
} from '../../../../src/node/check/probes/entry-guesses.js';
import { catchProbeFailure } from '../../../../src/node/check/probes/probe.js';
import { RpcBodyTranslator } from '../../../../src/node/check/translator.js';
import {
  parseBody,
  readAppendReply,
  readVoteReply,
  serverNameOfNumericId,
  UnreadableBodyError,
  type JsonObject,
} from '../../../../src/node/dialect/dialect.js';
import { editedExample, type Edit } from '../example-node.js';
import { seededRandom, VirtualClock } from './virtual-clock.js';
import {
  addressOf,
  compileProgram,
  VirtualProcess,
  type HttpResponse,
  type Machine,
  type OutgoingCall,
  type Program,
} from './virtual-process.js';

/** The result of `raftarium check --submit /submit --durable`, up to its first failure. */
export type StrictVerdict =
  | { readonly exitCode: 0 }
  | { readonly exitCode: 1; readonly failure: FailedCaseResult }
  | { readonly exitCode: 2; readonly reason: string };

export interface VirtualCheckOptions {
  readonly seed?: number;
  /** The names of the cases to run. The default is all. */
  readonly only?: readonly string[];
  /** What the probes have learned from a real process of the same program. */
  readonly language?: Language;
  readonly env?: Machine['env'];
  /** The chance that a message is late, and the longest such delay in ms. */
  readonly stalls?: readonly [chance: number, longest: number];
}

class CheckIsDecided extends Error {}

/** Returns a function that starts a program in a virtual process. */
export async function virtualNodes(
  program: Program,
  options: VirtualCheckOptions = {},
): Promise<StartNode> {
  const random = seededRandom(options.seed ?? 1);
  const shared = { program, env: options.env, random, translator: new RpcBodyTranslator() };
  if (options.language) shared.translator.adopt(options.language);
  const traits = options.language ?? (await probeTraits({ ...shared, servers: 3 }));
  return (servers, onCall) =>
    new VirtualNode({ ...options, ...shared, servers, traits, onCall }).start();
}

/** Plays one case on an edited copy of the example node, in virtual processes. */
export async function decideVirtually(
  name: string,
  edits: readonly Edit[],
  options?: VirtualCheckOptions,
) {
  const start = await virtualNodes(compileProgram(editedExample(edits)), options);
  return new TestCaseRunner(start, 1, [150, 300]).decide(CASES.find((one) => one.name === name)!);
}

/** Runs the checker's cases on a program in virtual processes. */
export async function checkProgram(
  program: Program,
  options: VirtualCheckOptions = {},
): Promise<StrictVerdict> {
  const results: CaseResult[] = [];
  const findFailure = () => results.find((result) => result.verdict === 'broken');
  let problem: string | null = null;
  try {
    const start = await virtualNodes(program, options);
    await checkNode(
      (servers, onCall) => {
        if (findFailure()) throw new CheckIsDecided();
        return start(servers, onCall);
      },
      {
        canSubmit: true,
        isDurable: true,
        concurrency: 1,
        ...(options.only && { only: options.only }),
        onResult: (one) => results.push(one),
      },
    );
    problem = whyCheckIsInconclusive(results, { isStrict: true });
  } catch (error) {
    if (error instanceof ProgramError) return { exitCode: 2, reason: error.message };
    if (!(error instanceof CheckIsDecided)) throw error;
  }
  const failure = findFailure();
  if (failure !== undefined) return { exitCode: 1, failure };
  const undecided = results
    .filter(countsAsUndecided)
    .find((result) => result.verdict === 'undecided');
  if (problem === null) return { exitCode: 0 };
  return { exitCode: 2, reason: undecided ? `${undecided.name}: ${undecided.reason}` : problem };
}

function acceptCall(call: RpcFromTestedNode): void {
  call.reply({ term: call.request.term, voteGranted: true, success: true });
}

/** Submits a command to a leader, as the probes do, to find out whether its entries show commands. */
async function probeTraits(plan: Omit<VirtualNodePlan, 'onCall' | 'traits'>): Promise<NodeTraits> {
  const { heard, dialect } = plan.translator;
  const node = await new VirtualNode({
    ...plan,
    onCall: acceptCall,
    traits: FULLY_UNDERSTOOD,
  }).start();
  const listen = async () => {
    while (!heard.heartbeat && node.now() < 2000) await node.waitForCall(100);
    node.submit(PROBE_COMMAND);
    while (!heard.entries && node.now() < 3000) await node.waitForCall(100);
  };
  await catchProbeFailure(listen());
  await node.stop();
  const own = (heard.entries?.body['entries'] as JsonObject[] | undefined)?.at(-1);
  const [guess] = guessEntryFormats({ named: undefined, own }, dialect);
  return { ...FULLY_UNDERSTOOD, commands: guess!.commands };
}

interface VirtualNodePlan extends VirtualCheckOptions {
  readonly program: Program;
  readonly servers: number;
  readonly random: () => number;
  readonly translator: RpcBodyTranslator;
  readonly traits: NodeTraits;
  readonly onCall: (call: RpcFromTestedNode) => void;
}

const REPLY_TIMEOUT_MS = 5000;

/** The counterpart of `HttpNode` for a virtual process. */
class VirtualNode implements NodeUnderTest {
  readonly #plan: VirtualNodePlan;
  readonly #clock = new VirtualClock();
  readonly #disk = new Map<string, string>();
  readonly #addresses: readonly string[];
  #process!: VirtualProcess;
  #calls = 0;
  #unreadable: ProgramError | null = null;

  constructor(plan: VirtualNodePlan) {
    this.#plan = plan;
    this.#addresses = Array.from({ length: plan.servers }, (_, id) => addressOf(id));
  }

  async start(): Promise<this> {
    const { program, servers, random, env } = this.#plan;
    const send = (call: OutgoingCall) => this.#later(() => this.#receive(call));
    const machine = { id: 0, servers, clock: this.#clock, random, disk: this.#disk, env, send };
    this.#process = new VirtualProcess(program, machine);
    await this.#clock.advance(1);
    if (!this.#process.isListening) throw new ProgramError('The program does not listen.');
    return this;
  }

  get traits(): NodeTraits {
    return this.#plan.traits;
  }

  now = () => this.#clock.now;
  longestStall = () => 0;
  withOutput = (sentence: string) => sentence;
  requestVote = (request: RequestVote) => this.#call(request, readVoteReply);
  appendEntries = (request: AppendEntries) => this.#call(request, readAppendReply);

  waitForCall(ms: number): Promise<void> {
    const calls = this.#calls;
    return this.#advance(ms, () => this.#calls > calls);
  }

  submit(command: string): void {
    this.#later(() => this.#process.receive('/submit', JSON.stringify({ command }), () => {}));
  }

  async restart(): Promise<void> {
    this.#process.kill();
    await this.start();
  }

  stop(): Promise<void> {
    this.#process.kill();
    return Promise.resolve();
  }

  async #advance(ms: number, isDone: () => boolean): Promise<void> {
    const hasFailed = () => this.#unreadable !== null || this.#process.ending !== null;
    await this.#clock.advance(ms, () => hasFailed() || isDone());
    if (this.#unreadable !== null) throw this.#unreadable;
    if (hasFailed()) throw new NoReplyError('failed', `It crashed: ${this.#process.ending}`);
  }

  async #call<Reply extends object>(
    request: RequestVote | AppendEntries,
    read: (body: JsonObject, mayOmitFalse: boolean) => Reply,
  ): Promise<Reply> {
    const { route, body } = this.#plan.translator.writeRequest(request, this.#addresses);
    const responses: HttpResponse[] = [];
    const respond = (response: HttpResponse) => this.#later(() => responses.push(response));
    this.#later(() => this.#process.receive(route, JSON.stringify(body), respond));
    await this.#advance(REPLY_TIMEOUT_MS, () => responses.length > 0);
    const [response] = responses;
    if (response === undefined) throw new NoReplyError('timed-out', 'It did not reply.');
    if (response.status !== 200) throw new NoReplyError('no-route', `Status ${response.status}`);
    try {
      const reply = parseBody(response.text);
      return this.#plan.translator.remember(read(reply, true), reply);
    } catch (error) {
      if (!(error instanceof UnreadableBodyError)) throw error;
      throw new NoReplyError('failed', `Its reply ${error.message}.`);
    }
  }

  #receive(call: OutgoingCall): void {
    if (!call.isOpen()) return;
    const { translator, onCall } = this.#plan;
    const { path } = call;
    const to = serverNameOfNumericId(call.to);
    let request: RequestVote | AppendEntries;
    try {
      const sent = { route: path, body: parseBody(call.text) };
      request = translator.readRequest(
        path === '/request_vote' ? 'vote' : 'append',
        sent,
        addressOf(0),
      );
    } catch (error) {
      if (!(error instanceof UnreadableBodyError)) throw error;
      this.#unreadable = new ProgramError(`Its request ${error.message}.`);
      return;
    }
    let isAnswered = false;
    const finish = (text: string | null) => {
      if (isAnswered || !call.isOpen()) return false;
      this.#later(() => call.finish(text));
      return (isAnswered = true);
    };
    const reply = (body: never, replier?: Replier) =>
      finish(JSON.stringify(translator.writeReply(body, request, to, this.#addresses, replier)));
    this.#calls++;
    onCall({
      path,
      to,
      request,
      at: this.now(),
      reply,
      drop: () => void finish(null),
    } as RpcFromTestedNode);
  }

  /** Runs an action after the network's delay. */
  #later(action: () => unknown): void {
    const { random, stalls: [chance, longest] = [0, 0] } = this.#plan;
    this.#clock.after(0.5 + random() + (random() < chance ? random() * longest : 0), action);
  }
}
