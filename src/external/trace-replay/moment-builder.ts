import { beginAt, noted, type Moment } from '../../core/history/moment.js';
import type { Harm } from '../judge/violation.js';
import { firstKnown } from '../judge/known.js';
import { appears, neverSeen } from '../observed/processes.js';
import { worldAfter } from '../observed/observed-event.js';
import { part } from '../../core/util/run-to-end.js';
import { draftOf, type NodeId, type RaftNode, type Timer } from '../../core/raft/node.js';
import { canLead } from '../../core/raft/quorum.js';
import { figure2 } from '../../core/raft/rules.js';
import { nothingSeen, type Safety, type Violation } from '../../core/safety/safety.js';
import { stateAt } from '../../core/server/checkpoints.js';
import { crash, type Server } from '../../core/server/server.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { Settings } from '../../core/simulation/settings.js';
import { createWorld, serverOf, type Event, type World } from '../../core/simulation/world.js';
import type { Recording, Step } from '../traces/trace.js';
import { asRecorded } from './as-recorded.js';
import { callsIn, numberCalls } from './calls.js';
import { episodesIn, type Episode } from './episodes.js';
import { happeningsIn, type Happening, type Happenings } from './ordered-events.js';
import { mayBeHeartbeat, uncompared } from './heartbeats.js';
import { Post } from './message-delivery.js';
import { snapshotSent } from './unexplained-changes.js';
import { capabilitiesOf, settingsOf } from './settings.js';

/** Prepares a recording for the page; yields the progress from 0 to 1. */
export function* retell(
  recording: Recording,
  harms: readonly Harm[] = [],
): Generator<number, Retelling> {
  const { steps } = recording;
  const calls = yield* part(callsIn(steps), 0, 0.5);
  const begins = beginningOf(steps);
  const origin = begins?.at ?? 0;
  // Keeps hundredths of a ms.
  const place = (at: number) => Math.round((at - origin) * 100) / 100;
  const post = new Post(steps, calls, place);
  const episodes = episodesIn(steps);
  numberCalls(calls, episodes);
  const happenings = yield* part(happeningsIn(episodes, post, place), 0.5, 1);
  const settings = settingsOf(recording, calls);
  return new Retelling(recording, { harms, begins, place, post, happenings, settings });
}

/** Number of steps after which the run begins without servers that were not seen. */
const FIRST = 100;

/** The step at which all recording servers have been seen, where the run begins. */
function beginningOf(steps: readonly Step[]): Step | undefined {
  return steps
    .slice(0, FIRST)
    .findLast(({ node }, i, all) => all.findIndex((one) => one.node === node) === i);
}

interface Findings {
  readonly harms: readonly Harm[];
  readonly begins: Step | undefined;
  /** Converts the file's times to the run's, which start at 0. */
  readonly place: (at: number) => number;
  readonly post: Post;
  readonly happenings: Happenings;
  readonly settings: Settings;
}

/** Builds the moments of a recording, each from the previous one. */
export class Retelling {
  /** The initial moment of the run. */
  readonly first: Moment;
  /** True if etcd made the recording, whose heartbeats differ from the paper's. */
  isOfEtcd = false;
  readonly #servers: readonly NodeId[];
  readonly #found: Findings;
  /** The number of events before the run begins. */
  readonly #begun: number;

  constructor({ servers, steps }: Recording, found: Findings) {
    this.#servers = servers;
    this.#found = found;
    const { begins, happenings, settings } = found;
    this.#begun = begins === undefined ? 0 : (happenings.places.get(begins) ?? 0) + 1;
    this.first = this.#beginning({
      ...createWorld({ seed: 0, settings, capabilities: capabilitiesOf(steps) }),
      servers: servers.map((id) => neverSeen(id, this.#peersOf(id))),
    });
  }

  /** The time of the last event, in ms. */
  get end(): number {
    return this.#found.happenings.all.at(-1)?.at ?? 0;
  }

  /** Everything recorded before the run begins becomes its initial state. */
  #beginning(unseen: World): Moment {
    const { world, safety } = this.#found.happenings.all
      .slice(0, this.#begun)
      .reduce((moment, one) => this.#tell(moment, one), {
        ...beginAt(unseen),
        safety: nothingSeen,
      });
    const event: Event = { kind: 'start', facts: [] };
    return { ...beginAt({ ...world, time: 0, events: 0, event }), safety };
  }

  /** The event number of a step; null if it is not part of this recording. */
  eventOf(step: Step): number | null {
    const place = this.#found.happenings.places.get(step);
    return place === undefined ? null : Math.max(0, place + 1 - this.#begun);
  }

  /** The next moment; null after the last. */
  after(moment: Moment): Moment | null {
    const happening = this.#found.happenings.all[this.#begun + moment.world.events];
    return happening === undefined ? null : this.#tell(moment, happening);
  }

  #tell(before: Moment, happening: Happening): Moment {
    const { world } = before;
    const { at } = happening;
    if ('call' in happening) {
      const traffic = { input: { kind: 'loss', call: happening.call } } as const;
      return noted(
        before,
        worldAfter(world, { at, server: null, facts: [], traffic }),
        before.safety,
      );
    }
    const { episode } = happening;
    const [{ node: id }] = episode;
    const facts: Fact[] = [];
    let server = serverOf(world, id) as Server;
    let { last } = happening;
    for (const step of episode) {
      server = this.#after(server, step, last, facts);
      last = step;
    }
    if (facts.length === 0 && isHeartbeat(episode, server)) {
      const { currentTerm: term } = server.node;
      facts.push({ kind: 'heartbeat-sent', rule: 'leaders-1', node: id, term });
    }
    const traffic = this.#found.post.trafficOf(episode, at);
    const after = worldAfter(world, { at, server, facts, traffic });
    return noted(before, after, this.#safetyAfter(before, episode, at));
  }

  /** A server after one of its steps; adds the facts to report. */
  #after(server: Server, step: Step, last: Step | undefined, facts: Fact[]): Server {
    const { node: id, event } = step;
    if (event === 'send') facts.push(...snapshotSent(server.node, step));
    // Usually, sending changes nothing.
    if (event === 'send' && step.state === last?.state) return server;
    if (event === 'stop') {
      const stopped = crash(server, figure2);
      const { currentTerm: term, log } = stopped.node;
      const entries = log.length;
      if (server.status === 'up')
        facts.push({ kind: 'killed', by: 'script', node: id, loses: [], term, entries });
      return stopped;
    }
    if (step.life !== last?.life) {
      const { node } = firstKnown(step, this.#peersOf(id));
      const started = running(node, this.#timerAfter(null, step));
      const entries = node.log.length;
      // A saved event stream can repeat the whole state while the process keeps running.
      if (server.status === 'up' && event === 'other') return started;
      facts.push(
        last === undefined
          ? appears(started, 'first')
          : { kind: 'restarted', by: 'script', node: id, entries },
      );
      return started;
    }
    const { electionTimer } = server.node;
    const waited =
      electionTimer === null
        ? 0
        : this.#found.place(step.at) - electionTimer.deadline + electionTimer.duration;
    const { deadline } = step.state;
    // A former leader restarts the timer, whatever the message.
    const isTold = deadline !== undefined && last.state.role !== 'leader';
    const resets = isTold ? deadline !== last.state.deadline : undefined;
    const taken = asRecorded(server.node, step, waited, resets);
    const isUnsure = this.isOfEtcd && mayBeHeartbeat(step.request);
    for (const fact of taken.facts) facts.push(isUnsure ? uncompared(fact) : fact);
    return running(taken.node, this.#timerAfter(electionTimer, step), server);
  }

  /** The election timer, as far as its deadline is recorded. */
  #timerAfter(before: Timer | null, { at, state }: Step): Timer | null {
    if (state.deadline === undefined || state.role === 'leader') return null;
    const deadline = this.#found.place(state.deadline);
    if (before?.deadline === deadline) return before;
    return { deadline, duration: Math.max(0, deadline - this.#found.place(at)) };
  }

  /** Uses the violations found by the judge. */
  #safetyAfter({ safety, world }: Moment, episode: Episode, at: number): Safety {
    const { harms } = this.#found;
    if (harms.length === 0) return safety;
    const event = world.events + 1;
    const broken = harms.flatMap(({ promise, step, nodes, term, index }): Violation[] =>
      promise !== 'one-vote' && episode.includes(step)
        ? [{ property: promise, at, event, nodes, term, index }]
        : [],
    );
    if (broken.length === 0) return safety;
    return { ...safety, violations: [...safety.violations, ...broken] };
  }

  #peersOf(id: NodeId): readonly NodeId[] {
    return this.#servers.filter((other) => other !== id);
  }
}

/** True if a leader did nothing but send empty requests. */
function isHeartbeat(episode: Episode, { node }: Server): boolean {
  return (
    node.leadership !== null &&
    episode.every(
      ({ event, request }) =>
        event === 'send' &&
        request?.path === '/append_entries' &&
        request.body.entries.length === 0,
    )
  );
}

function running(given: RaftNode, electionTimer: Timer | null, before?: Server): Server {
  const node = draftOf(given);
  const { id, log, lastApplied } = node;
  node.electionTimer = canLead(node) ? electionTimer : null;
  const isSame = before?.node.lastApplied === lastApplied;
  const { machine, sessions } = isSame ? before : stateAt(log, Math.min(lastApplied, log.length));
  return { id, status: 'up', node, machine, sessions, waiting: [], panic: null };
}
