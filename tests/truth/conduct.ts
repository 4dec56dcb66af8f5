import { stateInSnapshot } from '../../src/core/server/state-machine-state.js';
import type { ServerBehaviour } from '../../src/core/simulation/deviation-fact.js';
import { configurationIn, isLogBehind, logsAgree, termIn } from './paper-rules.js';
import type { Scene } from './scene.js';

/** True if a server did this in a scene, judging by its state and messages. */
export function showsConduct(scene: Scene, id: string, said: ServerBehaviour): boolean {
  const [was, is, server] = [scene.was(id), scene.is(id), scene.processIs(id)];
  const beyond = is.leadership?.beyond;
  const saved = stateInSnapshot(is.log.snapshot);
  const asked = scene.received('/request_vote', 'request')?.request;
  // A caller that has crashed gets no reply.
  const reply: Readonly<Record<string, unknown>> = {
    ...scene.after.exchanges.find((one) => one.id === scene.input?.id)?.reply?.body,
  };
  const answer = reply['success'] ?? reply['voteGranted'];
  const hasVotedForOther = (peer: string, term: number): boolean =>
    scene.history.votesOf(id, term).some((other) => other !== peer);
  const keeps = (index: number): boolean =>
    index <= is.log.length && logsAgree(was.log, is.log, index, index);
  switch (said.does) {
    case 'panic':
      return server.status === 'down';
    case 'run':
      return server.status === 'up';
    case 'win':
      return !was.leadership && !!is.leadership && is.currentTerm === said.term;
    case 'stay-leader':
      return !!was.leadership && !!is.leadership && is.currentTerm === said.term;
    case 'step-down':
      return !!was.leadership && !is.leadership;
    case 'await-votes':
      return !!is.candidacy;
    case 'follow':
      return !is.candidacy && !is.leadership;
    case 'campaign':
      return is.votedFor === id && is.currentTerm === said.term;
    case 'adopt-term':
      return is.currentTerm === said.term && was.currentTerm < said.term;
    case 'keep-term':
      return is.currentTerm === said.term && was.currentTerm === said.term;
    case 'lose-term':
      return is.currentTerm === said.term && was.currentTerm > said.term;
    case 'vote':
    case 'keep-vote':
      return is.votedFor === said.peer && is.currentTerm === said.term;
    case 'vote-again':
      return is.votedFor === said.peer && hasVotedForOther(said.peer, said.term);
    case 'forget-vote':
      return was.votedFor === said.peer && is.votedFor === null;
    case 'deny-second-vote':
      return hasVotedForOther(said.peer, said.term);
    case 'deny-older-log':
      return answer !== true && isLogBehind(asked!, is.log);
    case 'deny-vote':
    case 'reject':
      return answer !== true && scene.input?.from === said.peer;
    case 'reject-past-end': {
      const message = scene.received('/append_entries', 'request');
      return (
        answer !== true &&
        message?.from === said.peer &&
        message.request.prevLogIndex > was.log.length
      );
    }
    case 'accept':
      return answer !== false && scene.input?.from === said.peer;
    case 'count-votes':
      return is.candidacy?.granted.length === said.count;
    case 'delete':
    case 'lose':
      return said.to <= was.log.length && !keeps(said.from) && !keeps(said.to);
    case 'keep-entries':
      return is.log.length >= was.log.length;
    case 'store':
      return termIn(is.log, said.index) === said.term && is.log !== was.log;
    case 'store-nothing':
    case 'refuse-request':
      return is.log.length <= Math.max(was.log.length, is.log.start);
    case 'count-copies':
      return scene.matchOf(id, said.peer) === said.index;
    case 'count-no-copies':
      return scene.matchOf(id, said.peer) <= (was.leadership?.matchIndex[said.peer] ?? 0);
    case 'remember-copies':
      return is.rememberedMatch !== null;
    case 'forget-copies':
      return is.rememberedMatch === null;
    case 'resend':
      return is.leadership?.nextIndex[said.peer] === said.index;
    case 'keep-position':
      return is.leadership!.nextIndex[said.peer]! >= was.leadership!.nextIndex[said.peer]!;
    case 'report-match':
      return scene.input?.to === id && reply['matchIndex'] === said.index;
    case 'hint':
      return reply['conflictIndex'] === said.index || reply['lastLogIndex'] === said.index - 1;
    case 'give-no-hint':
      return !('conflictIndex' in reply || 'lastLogIndex' in reply);
    case 'send-entries':
      return (
        scene.sentBy(id, '/append_entries').flatMap(({ request }) => request.entries).length ===
        said.count
      );
    case 'commit':
    case 'set-commit':
      return is.commitIndex === said.index;
    case 'commit-nothing':
      return is.commitIndex < said.index;
    case 'await-majority':
      return (
        is.commitIndex < said.index &&
        configurationIn(is).voters.some(
          (set) => String(set.toSorted()) === String(said.voters.toSorted()),
        ) &&
        said.voters.filter((voter) => voter === id || scene.matchOf(id, voter) >= said.index)
          .length <=
          said.voters.length / 2
      );
    case 'await-own-term':
    case 'delay-read':
      return termIn(is.log, is.commitIndex) !== is.currentTerm;
    case 'use-voters':
      return String(configurationIn(is).voters) === String(said.voters);
    case 'use-joint':
      return configurationIn(is).voters.length === 2;
    case 'keep-voters':
      return String(configurationIn(is).voters) === String(configurationIn(was).voters);
    case 'answer-read':
      return (beyond?.reads.length ?? 0) <= (was.leadership?.beyond?.reads.length ?? 0);
    case 'confirm-read':
      return beyond!.reads.length > 0;
    case 'send-timeout-now':
      return scene.sentBy(id, '/timeout_now')[0]?.to === said.peer;
    case 'await-successor':
      return beyond?.transfer?.to === said.peer;
    case 'end-transfer':
      return !beyond?.transfer;
    case 'hold-value':
      return server.machine.get(said.key) === said.value;
    case 'lack-value':
      return server.machine.get(said.key) === undefined;
    case 'save-value':
      return saved.machine.get(said.key) === said.value;
    case 'omit-value':
      return saved.machine.get(said.key) === undefined;
    case 'save-sessions':
      return saved.sessions.size === said.count;
    case 'record-request':
      return server.sessions.size > 0;
    case 'record-no-request':
      return server.sessions === scene.processWas(id).sessions;
    case 'set-timer':
      return is.electionTimer?.deadline === scene.now + said.ms;
    case 'keep-timer':
      return is.electionTimer?.deadline === was.electionTimer?.deadline;
    case 'run-no-timer':
      return is.electionTimer === null;
    case 'set-heartbeat':
      return is.leadership?.heartbeatTimer.deadline === scene.now + said.ms;
    case 'date-contact':
      return beyond?.heardAt[scene.exchange?.to ?? ''] === said.ms;
    case 'track-contact':
      return !!beyond;
    case 'track-no-contact':
      return !beyond;
    case 'assume-leader':
      return is.leaderHeardAt !== null;
    case 'assume-no-leader':
      return is.leaderHeardAt === null;
  }
}
