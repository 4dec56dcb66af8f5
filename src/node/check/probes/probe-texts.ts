import type { JsonObject } from '../../dialect/dialect.js';

/*
 * Messages for when a program seems not to understand the requests of `raftarium check`. Each message also names the
 * Raft bug that would cause the same symptom.
 */

const MAX_BODY_CHARS = 300;

function quote(body: JsonObject): string {
  const text = JSON.stringify(body);
  return text.length > MAX_BODY_CHARS ? `${text.slice(0, MAX_BODY_CHARS)}…` : text;
}

export const probeTexts = {
  request: (route: string, body: JsonObject) => `  Request: POST ${route} ${quote(body)}`,
  reply: (body: JsonObject) => `  Reply:   ${quote(body)}`,

  ignoresTerm:
    'Your program replied with a lower term than the request’s. Either it cannot read the request, or it does not adopt a higher term.',
  logIsNotEmpty: (own: JsonObject) =>
    `Your program refused a candidate with an empty log, and its own first request was ${quote(own)}. Either it does not start with an empty log, or it counts entries in another way.`,
  unknownIds: (own: JsonObject) =>
    `Your program refused the first candidate of a new term, and may not know its id. Its own id in ${quote(own)} contains neither {id} nor {port}.`,
  keepsState:
    'Your program remembered a term from an earlier process. It must keep its state in the folder {data}, or in memory.',
  refusesVote:
    'Your program refused the first candidate of a new term. Either it cannot read the request, or it has a bug in its rule for votes.',
  ignoresCandidate:
    'Your program granted two votes in one term. Either it cannot read the candidate’s id, or it does not check votedFor.',
  otherSpelling: 'Your program spells its reply in another way than any request that it accepts.',
  rejectsHeartbeat:
    'Your program rejected a heartbeat although both logs are empty. Either it cannot read the request, or it has a bug in its check of the log.',
  ignoresPrevious:
    'Your program accepted a request that does not match its empty log. Either it cannot read prevLogIndex, or it does not check it.',
  rejectsEntries:
    'Your program rejected the first entries of the log. Either it cannot read them, or it has a bug in its check of the log.',
  losesEntries:
    'Your program accepted two entries, but not the ones after them. Either it cannot read entries, or it does not store them at the right index.',
  entryAdvice:
    'If its entries look different, give a sample with --entry, or let it show one with --submit.',

  notUnderstood: (rpc: string) =>
    `The checker cannot tell whether your program understands its ${rpc}, so it gives no verdict.`,
  speaksNoRaft: (notes: Iterable<string>) =>
    [
      ...notes,
      'Your program sent no RequestVote either, so the checker gives no verdict. If it has other routes, name them with --vote-route and --append-route.',
    ].join('\n'),
};
