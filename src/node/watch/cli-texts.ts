import { excerptOfBody } from '../http/user-facing-texts.js';
import { findDoc } from '../terminal/find-doc.js';
import { formatCliInvocation } from '../terminal/format-cli-invocation.js';

/** All text of `raftarium cluster -- COMMAND`. English only. */
export const watchCliTexts = {
  help: `Three of your own Raft nodes, live on the page.
See “Watch it” in ${findDoc('docs/your-own-run.md')}

  ${formatCliInvocation('cluster')} --submit /submit -- ./node -id {id} -peers {all}

  --submit ROUTE  the route that takes a client’s command, as {"command":"SET x = 1"}
  --durable       the nodes keep their term, vote and log in {data} across a restart
  --page URL      the page that shows them (one that this command serves)
  --help          shows this text

The routes are learned from the requests. --vote-route, --append-route and --heartbeat-route name them.
The command gets the same placeholders and environment variables as with “check”. Ctrl-C stops all nodes.`,
  noCommand: 'Write the command that starts one of your nodes after “--”.',
  running: (
    link: string,
  ) => `Three of your nodes are running. S1, S2 and S3 have the ids 0, 1 and 2.

Open this link to watch them:
${link}

The page infers their state from their messages, and does not judge it. Ctrl-C stops them all.`,
  waiting: (name: string, address: string) =>
    `Waiting for ${name} to listen on ${address}. It gets that address as {listen} and in RAFT_LISTEN.`,
  notListening: (name: string, address: string) => `${name} did not listen on ${address}.`,
  ended: (name: string, how: string) => `${name} ${how}.`,
  unreadable: (name: string, what: string, problem: string) =>
    `Warning: ${name}’s ${what} ${problem}. The page cannot show such messages.`,
  unknownRoute: (name: string, method: string, route: string) =>
    `Warning: ${name} called ${method} ${route}, which the page cannot show. If that is one of Raft’s RPCs, name it with --vote-route or --append-route.`,
  errorReply: (name: string, route: string, status: number, body: string) =>
    `${name} replied to POST ${route} with status ${status}: ${excerptOfBody(body)}`,
  status: (status: number) => `has the status ${status}`,
  negative: 'has a negative term or index',
  noSubmitRoute: 'To send requests from the page, start “cluster” with --submit ROUTE.',
  noReads: 'The page cannot read values from your nodes.',
};
