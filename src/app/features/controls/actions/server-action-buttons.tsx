import type { ReactNode } from 'react';
import { sessionRequestsSince } from '../../../../core/history/tracked-client-requests.js';
import type { NodeId } from '../../../../core/raft/node.js';
import { findServer, rulesOf } from '../../../../core/simulation/world.js';
import { formatClockRate } from '../../../../i18n/format-clock-rate.js';
import { awaitedLessonAction, partsHiddenByLesson } from '../../../store/modes/lesson-view.js';
import { useApp, useAppState, useWords, useWorldIgnoringTimers } from '../../../ui/app-context.js';
import { SendToServerButton } from './send-to-server-button.js';
import { useFaultWords } from '../faults/words.js';
import { loadMembers } from '../members/lazy.js';
import { allowsMembershipChanges } from '../../../../core/raft/capabilities.js';
import { ActionButton, CommandButton } from './action-button.js';
import { disableIfUnsupportedLive, type Action, type ActionName } from './action.js';
import { MenuSelect } from './menu-select.js';
import {
  makeLeaderAction,
  whyServerCannotBeRemoved,
  serverFaultActions,
  SHORTCUTS,
  leadershipTransferAction,
  takeSnapshotAction,
} from './selection-actions.js';

/** A lesson offers only these until it has explained the actions, and beside an action that its step asks for. */
const BEGINNER_ACTIONS: ReadonlySet<ActionName> = new Set(['crash', 'restart', 'cutOff', 'heal']);

interface Props {
  readonly id: NodeId;
  readonly onDone?: (() => void) | undefined;
}

/** Everything that the user can do to one server. `children` are further buttons, which beginners do not get. */
export function ServerActionButtons({
  id,
  onDone,
  children,
}: Props & { readonly children: ReactNode }) {
  const { names } = useWords().actions;
  const notes: Partial<Record<ActionName, string>> = useFaultWords().notes;
  const { raftarium } = useApp();
  const world = useWorldIgnoringTimers();
  const liveSource = useAppState((state) => state.liveSource);
  const hidesActions = useAppState((state) => partsHiddenByLesson(state).includes('acts'));
  const awaited = useAppState(awaitedLessonAction);
  const server = findServer(world, id);
  if (server === undefined) return null;
  const isAwaited = ({ command, impossible }: Action): boolean =>
    impossible === undefined && awaited?.hasSameEffectAs(command) === true;
  const isBeginner =
    hidesActions || world.servers.some((one) => serverFaultActions(world, one).some(isAwaited));
  const faults = serverFaultActions(world, server)
    .filter((action) => disableIfUnsupportedLive(action, liveSource).impossible !== 'onlySimulated')
    .filter((action) => !isBeginner || BEGINNER_ACTIONS.has(action.name) || isAwaited(action))
    .map((action, position) => (
      <CommandButton
        key={position}
        className={isAwaited(action) ? 'primary' : undefined}
        action={action}
        note={notes[action.name]}
        shortcut={SHORTCUTS[action.name]}
        onDone={onDone}
      />
    ));
  if (isBeginner) return faults;
  const isRunningCandidate = server.status === 'up' && server.node.candidacy !== null;

  function remove(): void {
    void loadMembers().then(({ startRemoveServerDraft }) => startRemoveServerDraft(raftarium, id));
    onDone?.();
  }

  return (
    <>
      {faults}
      {liveSource === null && <ClockRatePicker id={id} />}
      <CommandButton
        action={
          liveSource === null
            ? makeLeaderAction(world, server)
            : leadershipTransferAction(world, id)
        }
        onDone={onDone}
      />
      {allowsMembershipChanges(world.capabilities) && (
        <ActionButton impossible={whyServerCannotBeRemoved(world, server)} onPress={remove}>
          {names.remove}
        </ActionButton>
      )}
      {children}
      <SendToServerButton to={id} onSent={onDone} />
      {rulesOf(world).compacts() && (
        <CommandButton className="wide" action={takeSnapshotAction(server)} onDone={onDone} />
      )}
      {liveSource === null && isRunningCandidate && (
        <CommandButton
          className="wide"
          action={{ name: 'askAgain', command: { do: 'beat', node: id } }}
          note={notes.askAgain}
          onDone={onDone}
        />
      )}
      {server.status === 'up' && rulesOf(world).hasSessions() && (
        <RetryButton id={id} onDone={onDone} />
      )}
    </>
  );
}

const CLOCK_RATES = [0.25, 0.5, 1, 2, 4];

function ClockRatePicker({ id: node }: Props) {
  const words = useFaultWords().node;
  const { stage } = useWords();
  const { raftarium } = useApp();
  const rate = useAppState((state) => state.moment.world.oddities.clocks[node] ?? 1);
  return (
    <MenuSelect
      text={stage.clockAt(formatClockRate(rate))}
      aria-label={words.clock}
      title={words.clockNote}
      value={rate}
      onChange={({ target }) =>
        raftarium.dispatch({ do: 'clock', node, rate: Number(target.value) })
      }
    >
      {[...new Set([...CLOCK_RATES, rate])]
        .toSorted((a, b) => a - b)
        .map((option) => (
          <option key={option} value={option}>
            {stage.clockAt(formatClockRate(option))}
          </option>
        ))}
    </MenuSelect>
  );
}

/** A request can be retried for this long, in ms. */
const RETRY_WINDOW_MS = 10_000;

/** A button that sends the latest request with a session sequence number to this server again. */
function RetryButton({ id: to, onDone }: Props) {
  const words = useWords().capabilityLabels;
  const { raftarium } = useApp();
  const moment = useAppState((state) => state.moment);
  const request = sessionRequestsSince(moment, moment.world.time - RETRY_WINDOW_MS).at(-1);
  if (request === undefined) return null;
  return (
    <ActionButton
      className="wide"
      onPress={() => {
        raftarium.dispatch({ do: 'request', to, ...request });
        onDone?.();
      }}
    >
      {words.retry(request.client, request.sequence)}
    </ActionButton>
  );
}
