import type { CaseExchange } from '../case-result.js';

/** Returns the name and headline of a scenario stop that describes a request and S1's reply. */
export function describeExchange(exchange: CaseExchange): [name: string, title: string] {
  const { from } = exchange;
  const { term } = exchange.request;
  if (exchange.path === '/request_vote') {
    const answer = exchange.reply?.voteGranted ? 'grants' : 'refuses';
    return [
      `${from} asks for a vote`,
      `${from} asks for a vote in term ${term}, and S1 ${answer} it.`,
    ];
  }
  const { prevLogIndex, entries, leaderCommit } = exchange.request;
  const answer = exchange.reply?.success ? 'accepts' : 'rejects';
  const [first, last] = [prevLogIndex + 1, prevLogIndex + entries.length];
  const range = first === last ? `entry ${first}` : `entries ${first} to ${last}`;
  const content = entries.length === 0 ? 'a heartbeat' : range;
  const fields =
    leaderCommit > 0
      ? `, prevLogIndex ${prevLogIndex} and leaderCommit ${leaderCommit}`
      : ` and prevLogIndex ${prevLogIndex}`;
  return [
    `${from} sends ${content}`,
    `S1 ${answer} ${content} from ${from}, with term ${term}${fields}.`,
  ];
}
