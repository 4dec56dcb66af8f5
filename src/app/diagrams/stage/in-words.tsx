import { clientWords } from '../../../i18n/catalogs/clients.js';
import { isFlying } from '../../../core/simulation/exchange.js';
import { useMessages, useTold, useWordsOf } from '../../ui/app-context.js';
import { nodeLabel } from '../../ui/terms.js';
import { clientsIn } from './use-clients.js';
import { letterOf, stateInWords, valueOf } from './client-words.js';
import { inWords } from './message-verbs.js';
import { shownTimer, timeLeft } from './timers.js';

/** Nodes, clients and messages in flight as text lists for screen readers. */
export function StageInWords() {
  const words = useMessages();
  const said = useWordsOf(clientWords);
  const told = useTold();
  const { world } = told.moment;
  const clients = clientsIn(told);
  const flying = world.exchanges.filter(isFlying);
  return (
    <div className="in-words">
      <h2>{words.stage.nodes}</h2>
      <ul>
        {world.servers.map((server) => {
          const { id, node } = server;
          const timer = shownTimer(node);
          const left = timer === null ? '' : timeLeft(timer, world.time);
          const word =
            node.leadership === null ? words.stage.electionLeft : words.stage.heartbeatLeft;
          return <li key={id}>{nodeLabel(server, words, timer === null ? '' : word(left))}</li>;
        })}
      </ul>
      {clients.length > 0 && (
        <>
          <h2>{words.stage.clients}</h2>
          <ul>
            {clients.map((client) => {
              const { call, node, command, session } = client;
              const state = stateInWords(client, world.time, said);
              return (
                <li key={call}>
                  {said.inWords(
                    session?.client ?? letterOf(client),
                    node,
                    session ? said.numbered(command, session.sequence) : command,
                    valueOf(client) ? said.doneWith(state) : state,
                  )}
                </li>
              );
            })}
          </ul>
        </>
      )}
      <h2>{words.stage.messages}</h2>
      {flying.length === 0 ? (
        <p>{words.stage.noMessages}</p>
      ) : (
        <ul>
          {flying.map((exchange) => (
            <li key={exchange.id}>{inWords(exchange, world.time, words)}</li>
          ))}
        </ul>
      )}
    </div>
  );
}
