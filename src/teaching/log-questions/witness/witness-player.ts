import { isForeignCommand } from '../../../core/kv/command.js';
import { SCRIPT_TIMINGS } from '../../../core/history/script-timing.js';
import type { RaftNode } from '../../../core/raft/node.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { findLeader, linkName } from '../../../core/simulation/world.js';
import type { LogQuestion, LeaderTenure, TermLog } from '../log-question.js';
import { currentTermOf } from '../solver/log-shape.js';
import { ScriptRecorder } from '../../../core/simulation/script-recorder.js';
import { serverName, serversOf, type TermLogs } from '../term-logs.js';
import { typedCommandSource, type CommandSource } from '../typed-commands.js';

const SETTINGS = SCRIPT_TIMINGS.forcedElections.settings;

/* Times in ms. */
const [LATENCY] = SETTINGS.latency;
const ROUND_TRIP = 2 * LATENCY;
/** The pause between two steps. It is long enough for messages in flight and their replies to arrive. */
const PAUSE = ROUND_TRIP + 10;
/** The maximum election timeout that the settings allow, so that elections start only when the script forces them. */
const [ELECTION_TIMEOUT] = SETTINGS.electionTimeout;

/** The last millisecond before some followers delete entries that conflict with the leader's. */
export interface MomentBeforeLogOverwrite {
  readonly at: number;
  readonly followers: readonly number[];
}

/** A tenure as the engine played it. Its voters are all servers that voted for its leader. */
export interface PlayedTenure extends LeaderTenure {
  /** The times in ms at which its votes have arrived, and at which it is complete. */
  readonly wonAt: number;
  readonly at: number;
  readonly overwrites: readonly MomentBeforeLogOverwrite[];
  readonly logsBefore: TermLogs;
  /** The servers that its leader cannot reach at the end. */
  readonly cutOff: readonly number[];
}

/** Plays tenures in the engine, from empty disks, with timeouts, partitions, crashes and short requests. */
export class LeaderTenureSimulator {
  readonly script: ScriptRecorder;
  readonly #question: LogQuestion;
  readonly #servers: readonly number[];
  readonly #commandFor: CommandSource;

  constructor(question: LogQuestion, commandFor = typedCommandSource(question)) {
    this.#commandFor = commandFor;
    this.#question = question;
    this.#servers = serversOf(question.logs);
    this.script = new ScriptRecorder({
      seed: 1,
      nodes: this.#servers.length,
      settings: SETTINGS,
      generated: true,
    });
    this.script.wait(PAUSE);
  }

  /** Plays the tenures that produce the question's logs, then sets up its current terms and crashed servers. */
  playPast(tenures: readonly LeaderTenure[]): PlayedTenure[] {
    const played = tenures.map((tenure) =>
      this.#playTenure(
        tenure,
        this.#servers.filter((server) => currentTermOf(this.#question, server) >= tenure.term),
      ),
    );
    this.#reachGivenTerms();
    this.#endWithHeartbeat();
    for (const server of this.#question.crashed ?? [])
      this.script.do({ do: 'kill', node: serverName(server) });
    return played;
  }

  /** Plays further tenures, restarting any crashed server that a tenure needs. */
  playFuture(tenures: readonly LeaderTenure[]): PlayedTenure[] {
    return tenures.map((tenure) => {
      const needed = this.#servers.filter(
        (server) => tenure.voters.includes(server) || tenure.sentUpTo[server] !== 0,
      );
      for (const server of needed.filter((one) => this.#server(one).status === 'down'))
        this.script.do({ do: 'restart', node: serverName(server) });
      return this.#playTenure(tenure, this.#servers);
    });
  }

  /** Inserts a pause, and returns its midpoint in ms for use as a scenario stop. */
  pause(): number {
    this.script.wait(PAUSE);
    const at = this.script.now;
    this.script.wait(PAUSE);
    return at;
  }

  node(server: number): RaftNode {
    return this.#server(server).node;
  }

  get logs(): TermLogs {
    return this.#servers.map((server) => this.#termsOf(server));
  }

  #termsOf(server: number): TermLog {
    const { log } = this.node(server);
    return log.slice(1).map(({ term }) => term);
  }

  #server(server: number): RaftServer {
    return this.script.world.servers[server] as RaftServer;
  }

  /** Plays one tenure. Only `listeners` are connected to the candidate during the election. */
  #playTenure(tenure: LeaderTenure, listeners: readonly number[]): PlayedTenure {
    const { term, leader } = tenure;
    const logsBefore = this.logs;
    const previous = findLeader(this.script.world);
    if (previous !== null) this.#crashAndRestart(previous.id);
    if (this.node(leader).currentTerm < term - 1) {
      this.#connect([leader]);
      this.#timeOutUntil(leader, term - 1);
    }
    this.#connect(listeners);
    this.script.do({ do: 'time-out', node: serverName(leader) });
    // Wait until the votes have arrived, but stop before the first heartbeats do.
    this.script.wait(ROUND_TRIP + 1);
    const wonAt = this.script.now - 1;
    const voters = this.#servers.filter((server) => {
      const { currentTerm, votedFor } = this.node(server);
      return currentTerm === term && votedFor === serverName(leader);
    });
    const overwrites = this.#replicate(tenure);
    const cutOff = this.#servers.filter((server) =>
      this.script.world.cuts.includes(linkName(serverName(leader), serverName(server))),
    );
    return { ...tenure, voters, logsBefore, wonAt, overwrites, cutOff, at: this.pause() };
  }

  /** Appends the leader's entries one by one, and disconnects each follower once it has reached its `sentUpTo`. */
  #replicate(tenure: LeaderTenure): MomentBeforeLogOverwrite[] {
    const overwrites: MomentBeforeLogOverwrite[] = [];
    const { term, leader, appended, sentUpTo } = tenure;
    const start = this.node(leader).log.length;
    for (let length = start; length <= start + appended; length++) {
      if (length > start) {
        this.#connect([leader, ...this.#servers.filter((one) => (sentUpTo[one] ?? 0) >= length)]);
        const command = this.#commandFor(length, term);
        this.script.do({
          do: 'request',
          to: serverName(leader),
          command,
          ...(isForeignCommand(command) && { foreign: true }),
        });
      }
      overwrites.push(...this.#catchUp(tenure, length));
      this.script.wait(length > start ? LATENCY + 10 : LATENCY);
    }
    return overwrites;
  }

  /**
   * Runs the simulation until each follower has the leader's entries up to `length` or its own `sentUpTo`, whichever is
   * lower.
   */
  #catchUp({ leader, sentUpTo }: LeaderTenure, length: number): MomentBeforeLogOverwrite[] {
    const overwrites: MomentBeforeLogOverwrite[] = [];
    const upTo = (server: number) => Math.min(sentUpTo[server] ?? 0, length);
    const matching = (server: number) => this.#countMatching(leader, server);
    const isBehind = (server: number) => matching(server) < upTo(server);
    const getsAll = (server: number) => upTo(server) === length && sentUpTo[server] !== 0;
    for (;;) {
      // Disconnect a follower that must get only part of the log once it has that part. Otherwise its reply would make
      // the leader send the rest.
      this.#connect([leader, ...this.#servers.filter((one) => getsAll(one) || isBehind(one))]);
      const behind = this.#servers.filter(isBehind);
      if (behind.length === 0) return overwrites;
      for (const server of behind)
        this.#limitRequest(leader, server, matching(server), upTo(server));
      const at = this.script.now - 1;
      const conflicts = behind
        .map((server) => ({ server, common: matching(server) }))
        .filter(({ server, common }) => common < this.node(server).log.length);
      this.script.wait(1);
      const followers = conflicts.flatMap(({ server, common }) =>
        matching(server) > common ? server : [],
      );
      if (followers.length > 0) overwrites.push({ at, followers });
      if (this.script.now > ELECTION_TIMEOUT) throw new Error('These tenures cannot be played.');
    }
  }

  /** Counts the entries that two logs share. By Log Matching, the search can start at their ends. */
  #countMatching(leader: number, follower: number): number {
    const [sent, own] = [this.node(leader).log, this.node(follower).log];
    let index = Math.min(sent.length, own.length);
    while (index > 0 && sent.at(index).term !== own.at(index).term) index--;
    return index;
  }

  /** Drops a request that would take the follower beyond `upTo`, and makes the leader send a shorter one. */
  #limitRequest(leader: number, follower: number, matching: number, upTo: number): void {
    const [from, to] = [serverName(leader), serverName(follower)];
    const tooLong = this.script.world.exchanges.find(
      (exchange) =>
        exchange.path === '/append_entries' &&
        exchange.to === to &&
        exchange.phase === 'request' &&
        exchange.lost === null &&
        exchange.request.prevLogIndex <= matching &&
        exchange.request.prevLogIndex + exchange.request.entries.length > upTo,
    );
    if (tooLong === undefined) return;
    this.script.do({ do: 'drop', exchange: tooLong.id });
    this.script.do({ do: 'send', from, to, upTo });
  }

  /** Raises each server to its given currentTerm by isolating it and forcing election timeouts. */
  #reachGivenTerms(): void {
    const givenTerm = (server: number) => currentTermOf(this.#question, server);
    const late = this.#servers.filter(
      (one) => givenTerm(one) < Infinity && this.node(one).currentTerm < givenTerm(one),
    );
    if (late.length === 0) return;
    this.script.do({ do: 'partition', groups: this.#servers.map((one) => [serverName(one)]) });
    for (const server of late) {
      if (this.node(server).leadership !== null) this.#crashAndRestart(serverName(server));
      this.#timeOutUntil(server, givenTerm(server));
      // Restart the server as a follower, so that it stops requesting votes.
      this.#crashAndRestart(serverName(server));
    }
  }

  /**
   * Ends the script with a heartbeat command, so that all entries have arrived by the time of the script's last
   * command.
   */
  #endWithHeartbeat(): void {
    const leader = findLeader(this.script.world);
    if (leader === null) return;
    this.script.do({ do: 'beat', node: leader.id });
    this.script.wait(PAUSE);
  }

  #timeOutUntil(server: number, term: number): void {
    for (let next = this.node(server).currentTerm; next < term; next++) {
      this.script.do({ do: 'time-out', node: serverName(server) });
      this.script.wait(PAUSE);
    }
  }

  #crashAndRestart(node: string): void {
    this.script.do({ do: 'kill', node });
    this.script.wait(PAUSE);
    this.script.do({ do: 'restart', node });
    this.script.wait(PAUSE);
  }

  /** Separates a group from the other servers, unless the network is like that already. */
  #connect(group: readonly number[]): void {
    const inside = this.#servers.filter((server) => group.includes(server)).map(serverName);
    const { cuts } = this.script.world;
    const isSeparated = (from: string, to: string) => inside.includes(from) !== inside.includes(to);
    const names = this.#servers.map(serverName);
    const isDone = names.every((from) =>
      names.every((to) => cuts.includes(linkName(from, to)) === isSeparated(from, to)),
    );
    if (isDone) return;
    this.script.do(
      inside.length === names.length ? { do: 'heal-all' } : { do: 'partition', groups: [inside] },
    );
  }
}
