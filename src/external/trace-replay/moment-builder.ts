import {
  firstMomentOfWorld,
  momentFromWorldAndSafety,
  type Moment,
} from '../../core/history/moment.js';
import type { TraceViolation } from '../judge/violation.js';
import { initialKnownState } from '../judge/known-trace-node-state.js';
import { nodeSeenFact, neverReachedServer } from '../observed/unreachable-servers.js';
import { applyObservedEvent } from '../observed/observed-event.js';
import { scaleProgress } from '../../core/util/progress-generators.js';
import {
  msSinceTimerReset,
  mutableCopyOfNode,
  type NodeId,
  type RaftNode,
  type Timer,
} from '../../core/raft/node.js';
import { canLead } from '../../core/raft/quorum.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import {
  EMPTY_SAFETY_CHECKER_STATE,
  type SafetyCheckerState,
  type SafetyViolation,
} from '../../core/safety/check-safety.js';
import { stateMachineStateAt } from '../../core/server/state-machine-at-index.js';
import { crashServer, type RaftServer } from '../../core/server/raft-server.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { SimulationSettings } from '../../core/simulation/settings.js';
import {
  createWorld,
  findServer,
  type WorldEvent,
  type World,
} from '../../core/simulation/world.js';
import {
  isHeartbeatSend,
  isServerLog,
  type SingleClusterTrace,
  type TraceStep,
} from '../traces/trace.js';
import { loggedServer, unloggedServer } from './logged-servers.js';
import { replayRecordedStep } from './replay-step.js';
import { matchTraceRpcs, assignTraceRpcIds } from './match-trace-rpcs.js';
import { groupStepsWithSends, type StepWithSends } from './group-steps.js';
import { orderReplayEvents, type ReplayEvent, type OrderedReplayEvents } from './ordered-events.js';
import { mayBeEtcdHeartbeat, markLogCheckSkipped } from './etcd-heartbeats.js';
import { TraceDeliveryResolver } from './trace-delivery-resolver.js';
import { snapshotSentFacts } from './unexplained-change-facts.js';
import { detectTraceCapabilities, estimateTraceSettings } from './estimate-settings.js';

/** Prepares a recording for the page; yields the progress from 0 to 1. */
export function* prepareTraceReplay(
  recording: SingleClusterTrace,
  violations: readonly TraceViolation[] = [],
): Generator<number, TraceMomentBuilder> {
  const { steps } = recording;
  const calls = yield* scaleProgress(matchTraceRpcs(steps), 0, 0.5);
  // The run of a server's log file begins just before its first line, so that every line can be visited.
  const firstStep = isServerLog(steps) ? undefined : findFirstStep(steps);
  const origin = firstStep?.at ?? (steps[0]?.at ?? 0) - 1;
  // Keeps hundredths of a ms.
  const toRunTime = (at: number) => Math.round((at - origin) * 100) / 100;
  const delivery = new TraceDeliveryResolver(steps, calls, toRunTime);
  const groups = groupStepsWithSends(steps);
  assignTraceRpcIds(calls, groups);
  const events = yield* scaleProgress(orderReplayEvents(groups, delivery, toRunTime), 0.5, 1);
  const settings = estimateTraceSettings(recording, calls);
  const analysis = { violations, firstStep, toRunTime, delivery, events, settings };
  return new TraceMomentBuilder(recording, analysis);
}

/** The maximum number of steps to wait for all servers to appear before the run begins. */
const MAX_STEPS_BEFORE_START = 100;

/** The step at which all recording servers have been seen, where the run begins. */
function findFirstStep(steps: readonly TraceStep[]): TraceStep | undefined {
  return steps
    .slice(0, MAX_STEPS_BEFORE_START)
    .findLast(({ node }, i, all) => all.findIndex((item) => item.node === node) === i);
}

interface Analysis {
  readonly violations: readonly TraceViolation[];
  readonly firstStep: TraceStep | undefined;
  /** Converts the file's times to the run's, which start at 0. */
  readonly toRunTime: (at: number) => number;
  readonly delivery: TraceDeliveryResolver;
  readonly events: OrderedReplayEvents;
  readonly settings: SimulationSettings;
}

/** Builds the moments of a recording, each from the previous one. */
export class TraceMomentBuilder {
  /** The initial moment of the run. */
  readonly first: Moment;
  /** True if etcd made the recording, whose heartbeats differ from the paper's. */
  isEtcd = false;
  readonly #servers: readonly NodeId[];
  readonly #analysis: Analysis;
  /** The number of events before the run begins. */
  readonly #skippedEvents: number;

  constructor({ servers, steps }: SingleClusterTrace, analysis: Analysis) {
    this.#servers = servers;
    this.#analysis = analysis;
    const { firstStep, events, settings } = analysis;
    this.#skippedEvents = firstStep === undefined ? 0 : (events.positions.get(firstStep) ?? 0) + 1;
    this.first = isServerLog(steps)
      ? this.#momentBeforeLog()
      : this.#initialMoment({
          ...createWorld({ seed: 0, settings, capabilities: detectTraceCapabilities(steps) }),
          servers: servers.map((id) => neverReachedServer(id, this.#peersOf(id))),
        });
  }

  /** The time of the last event, in ms. */
  get end(): number {
    return this.#analysis.events.all.at(-1)?.at ?? 0;
  }

  #momentBeforeLog(): Moment {
    const servers = this.#servers.map((id) => unloggedServer(id, this.#peersOf(id)));
    const begins: Fact = {
      kind: 'logged',
      act: 'begins',
      node: this.#servers[0] ?? '',
      peer: null,
    };
    const event: WorldEvent = { kind: 'start', facts: [begins] };
    const world = {
      ...createWorld({ seed: 0, settings: this.#analysis.settings }),
      servers,
      event,
    };
    return { ...firstMomentOfWorld(world), safety: EMPTY_SAFETY_CHECKER_STATE, isObserved: true };
  }

  /** Builds the first moment by applying all events recorded before the run begins. */
  #initialMoment(emptyWorld: World): Moment {
    const { world, safety } = this.#analysis.events.all
      .slice(0, this.#skippedEvents)
      .reduce((moment, item) => this.#applyEvent(moment, item), {
        ...firstMomentOfWorld(emptyWorld),
        safety: EMPTY_SAFETY_CHECKER_STATE,
      });
    const event: WorldEvent = { kind: 'start', facts: [] };
    return {
      ...firstMomentOfWorld({ ...world, time: 0, events: 0, event }),
      safety,
      isObserved: true,
    };
  }

  /** The event number of a step; null if it is not part of this recording. */
  eventNumberOf(step: TraceStep): number | null {
    const position = this.#analysis.events.positions.get(step);
    return position === undefined ? null : Math.max(0, position + 1 - this.#skippedEvents);
  }

  /** The next moment; null after the last. */
  after(moment: Moment): Moment | null {
    const replayEvent = this.#analysis.events.all[this.#skippedEvents + moment.world.events];
    return replayEvent === undefined ? null : this.#applyEvent(moment, replayEvent);
  }

  #applyEvent(before: Moment, replayEvent: ReplayEvent): Moment {
    const { world } = before;
    const { at } = replayEvent;
    if ('call' in replayEvent) {
      const traffic = { input: { kind: 'loss', call: replayEvent.call } } as const;
      const after = applyObservedEvent(world, { at, server: null, facts: [], traffic });
      return momentFromWorldAndSafety(before, after, before.safety);
    }
    const { group } = replayEvent;
    const [{ node: id }] = group;
    const facts: Fact[] = [];
    let server = findServer(world, id) as RaftServer;
    let { last } = replayEvent;
    for (const step of group) {
      server = this.#applyStep(server, step, last, facts);
      last = step;
    }
    const isHeartbeat = server.node.leadership !== null && group.every(isHeartbeatSend);
    if (facts.length === 0 && isHeartbeat) {
      const { currentTerm: term } = server.node;
      facts.push({ kind: 'heartbeat-sent', rule: 'leaders-1', node: id, term });
    }
    const traffic = this.#analysis.delivery.trafficOf(group, at);
    const after = applyObservedEvent(world, { at, server, facts, traffic });
    return momentFromWorldAndSafety(before, after, this.#safetyAfter(before, group, at));
  }

  /** Returns a server's state after one of its steps, and appends the resulting facts to `facts`. */
  #applyStep(
    server: RaftServer,
    step: TraceStep,
    last: TraceStep | undefined,
    facts: Fact[],
  ): RaftServer {
    const { node: id, event, peer, logged } = step;
    if (logged) {
      // The requests that follow a line are part of its event.
      if (facts.length === 0) facts.push({ kind: 'logged', node: id, peer, ...logged });
      return loggedServer(server, step);
    }
    if (event === 'send') facts.push(...snapshotSentFacts(server.node, step));
    // Keep the server unchanged if the step only sends a message and records no new state.
    if (event === 'send' && step.state === last?.state) return server;
    if (event === 'stop') {
      const stopped = crashServer(server, FIGURE_2_RULES);
      const { currentTerm: term, log } = stopped.node;
      const disk = { loses: [], term, entries: log.length, recorded: true } as const;
      if (server.status === 'up') facts.push({ kind: 'killed', by: 'script', node: id, ...disk });
      return stopped;
    }
    if (step.incarnation !== last?.incarnation) {
      const { node } = initialKnownState(step, this.#peersOf(id));
      const started = runningServer(node, this.#timerAfter(null, step));
      // Report no restart if the server is still up, because a saved event stream can repeat the whole state of a
      // running process.
      if (server.status === 'up' && event === 'other') return started;
      facts.push(last === undefined ? nodeSeenFact(started, 'first') : restartFact(node, step));
      return started;
    }
    const { electionTimer } = server.node;
    const at = this.#analysis.toRunTime(step.at);
    const waited = msSinceTimerReset(electionTimer, at);
    const { deadline } = step.state;
    // Do not compare deadlines for a former leader, because stepping down restarts the timer whatever the message was.
    const recordsDeadline = deadline !== undefined && last.state.role !== 'leader';
    const resets = recordsDeadline ? deadline !== last.state.deadline : undefined;
    // Pass the run's time instead of the file's, because the node stores when it last heard from a leader.
    const replayed = replayRecordedStep(server.node, { ...step, at }, waited, resets);
    const isPossibleHeartbeat = this.isEtcd && mayBeEtcdHeartbeat(step.request);
    for (const fact of replayed.facts)
      facts.push(isPossibleHeartbeat ? markLogCheckSkipped(fact) : fact);
    return runningServer(replayed.node, this.#timerAfter(electionTimer, step), server);
  }

  /** Returns the election timer after a step, or null for a leader or if no deadline is recorded. */
  #timerAfter(before: Timer | null, { at, state }: TraceStep): Timer | null {
    if (state.deadline === undefined || state.role === 'leader') return null;
    const deadline = this.#analysis.toRunTime(state.deadline);
    if (before?.deadline === deadline) return before;
    return { deadline, duration: Math.max(0, deadline - this.#analysis.toRunTime(at)) };
  }

  /** Adds the violations that the judge found in these steps to the safety state. */
  #safetyAfter({ safety }: Moment, group: StepWithSends, at: number): SafetyCheckerState {
    const { violations } = this.#analysis;
    if (violations.length === 0) return safety;
    // A step before the run begins belongs to event 0.
    const event = this.eventNumberOf(group[0]) ?? 0;
    const broken = violations.flatMap(
      ({ property, step, nodes, term, index, entry, earlierLog }): SafetyViolation[] =>
        property !== 'one-vote' && group.includes(step)
          ? [{ property, at, event, nodes, term, index, entry, ...(earlierLog && { earlierLog }) }]
          : [],
    );
    if (broken.length === 0) return safety;
    return { ...safety, violations: [...safety.violations, ...broken] };
  }

  #peersOf(id: NodeId): readonly NodeId[] {
    return this.#servers.filter((other) => other !== id);
  }
}

function restartFact({ id, log }: RaftNode, { event, state }: TraceStep): Fact {
  const showsDisk = event === 'start' && state.log !== undefined;
  return {
    kind: 'restarted',
    by: 'script',
    node: id,
    entries: log.length,
    ...(log.start > 0 && { snapshot: log.start }),
    recorded: { commitIndex: showsDisk ? (state.commitIndex ?? null) : null },
  };
}

function runningServer(
  source: RaftNode,
  electionTimer: Timer | null,
  before?: RaftServer,
): RaftServer {
  const node = mutableCopyOfNode(source);
  const { id, log, lastApplied } = node;
  node.electionTimer = canLead(node) ? electionTimer : null;
  const isMachineUnchanged = before?.node.lastApplied === lastApplied;
  const { machine, sessions } = isMachineUnchanged
    ? before
    : stateMachineStateAt(log, Math.min(lastApplied, log.length));
  return { id, status: 'up', node, machine, sessions, waiting: [], panic: null };
}
