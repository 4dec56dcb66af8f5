/*
 * A Raft server for measuring the judge. It is written as a student would write it, with its own copy of each rule in
 * each handler, and shares no code with `src`. One trait changes its behaviour: a mistake, or an unusual correct design.
 */

/** Mistakes in which a server fails to act, refuses or steps down without cause, or restarts with wrong state. */
export const OMISSIONS = [
  'needs-all-votes',
  'never-leads',
  'gives-up-on-refusal',
  'skips-a-voter',
  'candidate-never-retries',
  'election-keeps-timer',
  'no-election-after-voting',
  'denies-equal-log',
  'denies-longer-log',
  'denies-in-new-term',
  'refusal-uses-vote',
  'refusal-ignores-term',
  'candidate-ignores-term',
  'leader-times-out',
  'rejection-deposes',
  'old-request-deposes',
  'rejects-in-new-term',
  'rejects-conflicts',
  'candidate-rejects',
  'commit-needs-all',
  'commit-lags',
  'commits-only-on-command',
  'heartbeat-keeps-commit',
  'follower-never-commits',
  'commit-never-sent',
  'heartbeat-omits-commit',
  'commit-follows-leader',
  'sends-only-on-command',
  'withholds-last-entry',
  'never-goes-back',
  'goes-forward',
  'follower-never-applies',
  'applies-all-but-last',
  'restarts-committed',
  'restarts-applied',
  'restarts-leading',
  'restarts-with-vote',
  'restarts-with-double-log',
  'restarts-ahead',
] as const;

/** Mistakes in which a server does something wrong, or loses state. */
export const WRONG_ACTIONS = [
  'votes-twice',
  'votes-for-any-log',
  'counts-refusals',
  'reply-keeps-role',
  'vote-keeps-timer',
  'always-truncates',
  'commits-alone',
  'leader-never-saves',
  'follower-never-saves',
  'vote-unsaved',
] as const;

export const DESIGNS = [
  'plain',
  'no-op',
  'saves-late',
  'advances-on-send',
  'sticky',
  'checks-quorum',
  'acts-on-ticks',
  'slow-applier',
  'one-entry-at-a-time',
  'keeps-commit-on-disk',
  'keeps-applied-on-disk',
  'votes-for-leader',
  'gives-up-when-beaten',
  'batches-until-heartbeat',
  'bare-heartbeats',
  'literal-rule-5',
  'coarse-timer',
] as const;

export type Mistake = (typeof OMISSIONS)[number] | (typeof WRONG_ACTIONS)[number];
export type Trait = Mistake | (typeof DESIGNS)[number];

type Entry = readonly [term: number, command: string];

interface VoteRequest {
  readonly term: number;
  readonly candidateId: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

interface AppendRequest {
  readonly term: number;
  readonly leaderId: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

export type ServerRequest = VoteRequest | AppendRequest;

export interface ServerReply {
  readonly term: number;
  readonly voteGranted?: boolean;
  readonly success?: boolean;
}

export interface ServerDisk {
  currentTerm: number;
  votedFor: number | null;
  log: readonly Entry[];
  commitIndex: number;
  wasLeader: boolean;
}

/** The clock, the network and the recorder. */
export interface ServerHost {
  readonly ids: readonly number[];
  readonly trait: Trait;
  readonly now: () => number;
  readonly random: () => number;
  readonly send: (from: GeneratedServer, to: number, request: ServerRequest) => void;
  readonly record: (line: object) => void;
}

const MIN_TIMEOUT_MS = 150;
const HEARTBEAT_MS = 50;

export class GeneratedServer {
  readonly id: number;
  readonly #host: ServerHost;
  readonly #disk: ServerDisk;
  readonly #peers: readonly number[];
  #role: 'follower' | 'candidate' | 'leader' = 'follower';
  #term: number;
  #votedFor: number | null;
  #log: readonly Entry[];
  #commitIndex = 0;
  #lastApplied = 0;
  #deadline = 0;
  #heartbeatAt = 0;
  #appliesAt = 0;
  #timerCheckAt = 0;
  #leaderHeardAt = -Infinity;
  #votes = new Map<number, boolean>();
  #nextIndex: Record<number, number> = {};
  #matchIndex: Record<number, number> = {};
  #repliedAt: Record<number, number> = {};
  #recordedLog: readonly Entry[] | null = null;

  constructor(id: number, host: ServerHost, disk: ServerDisk) {
    this.id = id;
    this.#host = host;
    this.#disk = disk;
    this.#peers = host.ids.filter((other) => other !== id);
    this.#term = disk.currentTerm + (this.#is('restarts-ahead') ? disk.currentTerm : 0);
    this.#votedFor =
      disk.votedFor ?? (this.#is('restarts-with-vote') && this.#term > 0 ? id : null);
    this.#log =
      this.#is('restarts-with-double-log') && disk.log.length < 40
        ? [...disk.log, ...disk.log]
        : disk.log;
    if (this.#is('restarts-committed')) this.#commitIndex = this.#log.length;
    if (this.#is('restarts-applied')) this.#lastApplied = this.#log.length;
    if (this.#is('keeps-commit-on-disk')) this.#commitIndex = disk.commitIndex;
    if (this.#is('keeps-applied-on-disk')) this.#lastApplied = disk.commitIndex;
    if (this.#is('restarts-leading') && disk.wasLeader) this.#lead();
    this.#resetTimer();
    this.#record('start');
  }

  tick(): void {
    const now = this.#host.now();
    if (this.#is('acts-on-ticks') && now < this.#deadline && this.#hasWon()) {
      this.#lead();
      this.#record('other');
    }
    if (this.#is('acts-on-ticks') && this.#role === 'leader') this.#advanceCommit();
    if (
      this.#is('slow-applier') &&
      now >= this.#appliesAt &&
      this.#lastApplied < this.#commitIndex
    ) {
      this.#lastApplied++;
      this.#appliesAt = now + 120;
    }
    if (this.#role === 'leader' && this.#is('checks-quorum')) {
      const recent = this.#peers.filter((id) => now - this.#repliedAt[id]! < MIN_TIMEOUT_MS);
      if (!this.#isMajority(recent.length + 1)) return this.#startElection();
    }
    if (this.#role === 'leader' && now >= this.#heartbeatAt) this.#broadcast();
    if (now < this.#timerCheckAt) return;
    if (this.#is('coarse-timer')) this.#timerCheckAt = now + 50 + 300 * this.#host.random();
    if (now < this.#deadline || (this.#role === 'leader' && !this.#is('leader-times-out'))) return;
    if (this.#role === 'candidate' && this.#is('candidate-never-retries')) return;
    if (
      this.#is('no-election-after-voting') &&
      this.#role === 'follower' &&
      this.#votedFor !== null
    )
      return;
    this.#startElection();
  }

  submit(command: string): void {
    if (this.#role !== 'leader') return;
    this.#log = [...this.#log, [this.#term, command]];
    if (this.#is('commits-only-on-command') || this.#is('commits-alone')) this.#advanceCommit();
    this.#record('command', { req: command });
    if (!this.#is('batches-until-heartbeat'))
      for (const peer of this.#peers) this.#replicate(peer, true);
  }

  handleRequest(peer: number, req: ServerRequest): ServerReply {
    const outcome =
      'leaderId' in req ? { success: this.#append(req) } : { voteGranted: this.#vote(req) };
    const res = { term: this.#term, ...outcome };
    this.#record('request', { peer, req, res });
    return res;
  }

  handleReply(peer: number, req: ServerRequest, res: ServerReply): void {
    let sendsAgain = false;
    if (res.term > this.#term) {
      const role = this.#role;
      this.#adopt(res.term);
      if (this.#is('reply-keeps-role')) this.#role = role;
    } else if (req.term === this.#term) {
      if ('leaderId' in req)
        sendsAgain = this.#role === 'leader' && this.#acknowledge(peer, req, res.success === true);
      else if (this.#role === 'candidate') this.#countVote(peer, res.voteGranted === true);
    }
    this.#record('reply', { peer, req, res });
    if (sendsAgain) this.#replicate(peer, false);
  }

  #startElection(): void {
    this.#role = 'candidate';
    this.#term++;
    this.#votedFor = this.id;
    this.#votes = new Map([[this.id, true]]);
    if (!this.#is('election-keeps-timer')) this.#resetTimer();
    this.#record('timeout');
    const lastLogIndex = this.#log.length;
    const request = {
      term: this.#term,
      candidateId: this.id,
      lastLogIndex,
      lastLogTerm: this.#termAt(lastLogIndex),
    };
    for (const peer of this.#peers.slice(this.#is('skips-a-voter') ? 1 : 0))
      this.#send(peer, request);
  }

  #vote({ term, candidateId, lastLogIndex, lastLogTerm }: VoteRequest): boolean {
    const hasLeader =
      this.#role === 'leader' || this.#host.now() - this.#leaderHeardAt < MIN_TIMEOUT_MS;
    if (term < this.#term || (this.#is('sticky') && hasLeader)) return false;
    if (this.#is('candidate-ignores-term') && this.#role === 'candidate') return false;
    const lead = lastLogTerm - this.#termAt(this.#log.length) || lastLogIndex - this.#log.length;
    if (this.#is('refusal-ignores-term') && lead < 0) return false;
    const isNewTerm = term > this.#term;
    if (isNewTerm) this.#adopt(term);
    if (isNewTerm && this.#is('denies-in-new-term')) return false;
    if (this.#votedFor !== null && this.#votedFor !== candidateId && !this.#is('votes-twice'))
      return false;
    if (this.#is('refusal-uses-vote')) this.#votedFor = candidateId;
    if (lead < 0 && !this.#is('votes-for-any-log')) return false;
    if (
      lead === 0 ? this.#is('denies-equal-log') && lastLogIndex > 0 : this.#is('denies-longer-log')
    )
      return false;
    this.#votedFor = candidateId;
    if (!this.#is('vote-keeps-timer')) this.#resetTimer();
    return true;
  }

  #countVote(peer: number, isGranted: boolean): void {
    this.#votes.set(peer, isGranted || this.#is('counts-refusals'));
    const refusals = [...this.#votes.values()].filter((vote) => !vote).length;
    const isBeaten = this.#is('gives-up-when-beaten') && this.#isMajority(refusals);
    if (isBeaten || (this.#is('gives-up-on-refusal') && !isGranted)) this.#role = 'follower';
    if (this.#hasWon() && !this.#is('acts-on-ticks') && !this.#is('never-leads')) this.#lead();
  }

  #hasWon(): boolean {
    const count = [...this.#votes.values()].filter(Boolean).length;
    const isEnough = this.#is('needs-all-votes')
      ? count > this.#peers.length
      : this.#isMajority(count);
    return this.#role === 'candidate' && isEnough;
  }

  #lead(): void {
    const all = (value: number) => Object.fromEntries(this.#peers.map((id) => [id, value]));
    this.#role = 'leader';
    this.#nextIndex = all(this.#log.length + 1);
    this.#matchIndex = all(0);
    this.#repliedAt = all(this.#host.now());
    this.#heartbeatAt = 0;
    if (this.#is('no-op')) this.#log = [...this.#log, [this.#term, 'no-op']];
  }

  #append({
    term,
    leaderId,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
  }: AppendRequest): boolean {
    if (term < this.#term) {
      if (this.#is('old-request-deposes') && this.#role === 'leader') this.#follow();
      return false;
    }
    const isRefused =
      term > this.#term
        ? this.#is('rejects-in-new-term')
        : this.#role === 'candidate' && this.#is('candidate-rejects');
    if (term > this.#term) this.#adopt(term);
    this.#role = 'follower';
    this.#leaderHeardAt = this.#host.now();
    if (this.#is('votes-for-leader')) this.#votedFor ??= leaderId;
    this.#resetTimer();
    if (isRefused || this.#termAt(prevLogIndex) !== prevLogTerm) return false;
    const isNew = entries.some(
      ([entryTerm], i) => this.#termAt(prevLogIndex + i + 1) !== entryTerm,
    );
    if (isNew && prevLogIndex < this.#log.length && this.#is('rejects-conflicts')) return false;
    if (isNew || this.#is('always-truncates'))
      this.#log = [...this.#log.slice(0, prevLogIndex), ...entries];
    const index = Math.min(leaderCommit, prevLogIndex + entries.length);
    const keepsCommit =
      this.#is('follower-never-commits') ||
      (this.#is('heartbeat-keeps-commit') && entries.length === 0);
    const mayLower =
      this.#is('commit-follows-leader') ||
      (this.#is('literal-rule-5') && leaderCommit > this.#commitIndex);
    if (!keepsCommit && (mayLower || index > this.#commitIndex)) this.#commitIndex = index;
    return true;
  }

  /** Handles a reply to AppendEntries, and returns true if the leader sends another request at once. */
  #acknowledge(
    peer: number,
    { prevLogIndex, entries }: AppendRequest,
    isSuccess: boolean,
  ): boolean {
    this.#repliedAt[peer] = this.#host.now();
    if (!isSuccess) {
      if (this.#is('rejection-deposes')) this.#follow();
      if (this.#is('goes-forward')) this.#nextIndex[peer] = this.#log.length + 1;
      if (this.#role !== 'leader' || this.#is('never-goes-back') || this.#is('goes-forward'))
        return false;
      const next = Math.max(
        this.#matchIndex[peer]! + 1,
        Math.min(this.#nextIndex[peer]!, prevLogIndex),
      );
      const goesBack = next < this.#nextIndex[peer]!;
      this.#nextIndex[peer] = next;
      if (!goesBack || !this.#is('advances-on-send')) return goesBack;
      // Send before the reply is recorded, so that no line shows the lower nextIndex.
      if (this.#host.random() < 0.7) this.#replicate(peer, false);
      return false;
    }
    const isProgress = prevLogIndex + entries.length > this.#matchIndex[peer]!;
    this.#matchIndex[peer] = Math.max(this.#matchIndex[peer]!, prevLogIndex + entries.length);
    this.#nextIndex[peer] = Math.max(this.#nextIndex[peer]!, this.#matchIndex[peer] + 1);
    if (this.#is('saves-late') && entries.length > 0) this.#disk.log = this.#log;
    if (!this.#is('acts-on-ticks') && !this.#is('commits-only-on-command')) this.#advanceCommit();
    return (
      isProgress && this.#is('one-entry-at-a-time') && this.#nextIndex[peer] <= this.#log.length
    );
  }

  #advanceCommit(): void {
    const before = this.#commitIndex;
    for (
      let index = this.#log.length - (this.#is('commit-lags') ? 1 : 0);
      index > this.#commitIndex;
      index--
    ) {
      const copies = 1 + this.#peers.filter((id) => this.#matchIndex[id]! >= index).length;
      const isEnough = this.#is('commit-needs-all')
        ? copies > this.#peers.length
        : this.#isMajority(copies);
      if ((isEnough || this.#is('commits-alone')) && this.#termAt(index) === this.#term)
        this.#commitIndex = index;
    }
    if (this.#commitIndex > before && this.#is('acts-on-ticks')) this.#record('other');
  }

  #broadcast(): void {
    this.#heartbeatAt = this.#host.now() + HEARTBEAT_MS;
    for (const peer of this.#peers) {
      const { term, leaderId } = { term: this.#term, leaderId: this.id };
      if (this.#is('bare-heartbeats'))
        this.#send(peer, {
          term,
          leaderId,
          prevLogIndex: 0,
          prevLogTerm: 0,
          entries: [],
          leaderCommit: 0,
        });
      if (!this.#is('bare-heartbeats') || this.#host.random() < 0.5) this.#replicate(peer, false);
    }
  }

  #replicate(peer: number, isForCommand: boolean): void {
    const prevLogIndex = this.#nextIndex[peer]! - 1;
    let entries = this.#log.slice(prevLogIndex, this.#is('withholds-last-entry') ? -1 : undefined);
    if (this.#is('one-entry-at-a-time') || this.#is('literal-rule-5'))
      entries = entries.slice(0, 1);
    if (this.#is('sends-only-on-command') && !isForCommand) entries = [];
    const omitsCommit =
      this.#is('commit-never-sent') || (this.#is('heartbeat-omits-commit') && entries.length === 0);
    const leaderCommit = omitsCommit ? 0 : this.#commitIndex;
    if (this.#is('advances-on-send')) this.#nextIndex[peer] = prevLogIndex + entries.length + 1;
    const prevLogTerm = this.#termAt(prevLogIndex);
    this.#send(peer, {
      term: this.#term,
      leaderId: this.id,
      prevLogIndex,
      prevLogTerm,
      entries,
      leaderCommit,
    });
  }

  #adopt(term: number): void {
    this.#term = term;
    this.#votedFor = null;
    this.#follow();
  }

  #follow(): void {
    if (this.#role === 'leader') this.#resetTimer();
    this.#role = 'follower';
  }

  #send(peer: number, req: ServerRequest): void {
    this.#record('send', { peer, req });
    this.#host.send(this, peer, req);
  }

  /** Ends a step: applies committed entries, saves the state, and records the line. */
  #record(ev: string, fields: object = {}): void {
    const isLeader = this.#role === 'leader';
    const waits = this.#is('slow-applier') || (this.#is('follower-never-applies') && !isLeader);
    const applicable = this.#commitIndex - (this.#is('applies-all-but-last') ? 1 : 0);
    if (!waits) this.#lastApplied = Math.max(this.#lastApplied, applicable);
    const disk = this.#disk;
    disk.currentTerm = this.#term;
    disk.votedFor = this.#is('vote-unsaved') ? null : this.#votedFor;
    disk.commitIndex = Math.max(disk.commitIndex, this.#commitIndex);
    disk.wasLeader = isLeader;
    const skipsLog = isLeader
      ? this.#is('saves-late') || this.#is('leader-never-saves')
      : this.#is('follower-never-saves');
    if (!skipsLog) disk.log = this.#log;
    const state = {
      role: this.#role,
      currentTerm: this.#term,
      votedFor: this.#votedFor,
      commitIndex: this.#commitIndex,
      lastApplied: this.#lastApplied,
      deadline: this.#deadline,
      ...(this.#log !== this.#recordedLog && { log: this.#log }),
      ...(isLeader && { nextIndex: this.#nextIndex, matchIndex: this.#matchIndex }),
    };
    this.#recordedLog = this.#log;
    this.#host.record({ t: this.#host.now(), node: this.id, ev, ...fields, state });
  }

  #resetTimer(): void {
    this.#deadline = this.#host.now() + MIN_TIMEOUT_MS * (1 + this.#host.random());
  }

  #termAt(index: number): number {
    return index === 0 ? 0 : (this.#log[index - 1]?.[0] ?? -1);
  }

  #isMajority(count: number): boolean {
    return count > this.#host.ids.length / 2;
  }

  #is(trait: Trait): boolean {
    return this.#host.trait === trait;
  }
}
