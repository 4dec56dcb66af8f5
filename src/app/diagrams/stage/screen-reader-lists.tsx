import { memo } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { isInFlight } from '../../../core/simulation/exchange.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { rulesOf, type World } from '../../../core/simulation/world.js';
import type { Words } from '../../../i18n/en/words.js';
import { leaderQuorumContact } from '../../../teaching/explain/members/leader-quorum-contact.js';
import { useApp, useWords, useScreenReaderState } from '../../ui/app-context.js';
import { formatMs } from '../../ui/formatting.js';
import { visibleTallies } from '../../../teaching/annotations/server-annotations.js';
import { areElectionsScripted, partsHiddenByLesson } from '../../store/modes/lesson-view.js';
import { visibleHighlight } from '../../store/playback/visible-highlight.js';
import { subjectOf } from '../subject/subject.js';
import { describeServer, discContentOf } from './server-description.js';
import type { ServerGroup } from './server-groups.js';
import { formatTallyLine } from './labels/tally-variants.js';
import { drawnClients, visibleClients } from './clients/use-visible-clients.js';
import { clientLetter, describeClientStatus, clientResultValue } from './clients/client-labels.js';
import { MessageList } from './messages/message-list.js';
import { isConnectionError } from './messages/messages-in-flight.js';
import { displayedTimerOf, formatTimeLeft } from './timer-display.js';

interface Props {
  readonly groups: readonly ServerGroup[];
}

/**
 * Nodes, their groups, clients and messages in flight as text lists for screen readers. They do not render with the
 * stage, because they follow playback more slowly.
 */
export const StageScreenReaderLists = memo(ScreenReaderLists, (before, next) =>
  shallow(descriptionsOf(before), descriptionsOf(next)),
);

const descriptionsOf = ({ groups }: Props): readonly string[] =>
  groups.map(({ description }) => description);

function ScreenReaderLists({ groups }: Props) {
  const words = useWords();
  const clientText = words.clientStatus;
  const appState = useScreenReaderState();
  const { world } = appState.moment;
  // A run can be paused between two events.
  const { time } = useApp().raftarium.playhead();
  const hidden = partsHiddenByLesson(appState);
  const clients = hidden.includes('details')
    ? drawnClients(appState, subjectOf(appState))
    : visibleClients(appState);
  const moment = appState.viewpoint === null ? appState.moment : null;
  const tallies = hidden.includes('elections')
    ? []
    : visibleTallies(world, visibleHighlight(appState), moment);
  const flying = world.exchanges.filter((one) => isInFlight(one) && !isConnectionError(one));
  return (
    <div className="in-words">
      <h2>{words.stage.nodes}</h2>
      <ul>
        {world.servers.map((server) => (
          <li key={server.id}>
            {describeServer(
              server,
              discContentOf(server, appState),
              words,
              describeCountdown(server, world, words, areElectionsScripted(appState), time),
            )}
          </li>
        ))}
      </ul>
      {tallies.map((tally) => (
        <p key={tally.node}>
          {words.stage.tally.of(
            tally.node,
            formatTallyLine(tally, rulesOf(world, tally.node), words),
          )}
        </p>
      ))}
      {groups.length > 0 && (
        <>
          <h2>{words.stage.groups}</h2>
          <ul>
            {groups.map(({ description }) => (
              <li key={description}>{description}</li>
            ))}
          </ul>
        </>
      )}
      {clients.length > 0 && (
        <>
          <h2>{words.stage.clients}</h2>
          <ul>
            {clients.map((client) => {
              const { call, node, command, session } = client;
              const state = describeClientStatus(client, clientText);
              return (
                <li key={call}>
                  {clientText.inWords(
                    session?.client ?? clientLetter(client),
                    node,
                    session ? clientText.numbered(command, session.sequence) : command,
                    clientResultValue(client) ? clientText.doneWith(state) : state,
                  )}
                </li>
              );
            })}
          </ul>
        </>
      )}
      <MessageList exchanges={flying} />
    </div>
  );
}

/** The countdown in a server's label: its lease, or else its timer. Empty if it has none. */
export function describeCountdown(
  { node, status }: RaftServer,
  world: World,
  { stage }: Words,
  hidesElectionTimer = false,
  time: number = world.time,
): string {
  const lease = status === 'up' ? leaderQuorumContact(world, node, time)?.lease : null;
  if (lease)
    return lease.left > 0 ? stage.leaseLeft(formatMs(Math.ceil(lease.left))) : stage.noLease;
  const timer = displayedTimerOf(node);
  if (timer === null || (hidesElectionTimer && node.leadership === null)) return '';
  const formatRemaining = node.leadership === null ? stage.electionLeft : stage.heartbeatLeft;
  return formatRemaining(formatTimeLeft(timer, time));
}
