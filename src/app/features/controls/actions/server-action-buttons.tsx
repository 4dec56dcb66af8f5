import { sessionRequestsSince } from '../../../../core/history/tracked-client-requests.js';
import type { NodeId } from '../../../../core/raft/node.js';
import { findServer, rulesOf } from '../../../../core/simulation/world.js';
import { formatClockRate } from '../../../../i18n/format-clock-rate.js';
import { awaitedLessonAction, partsHiddenByLesson } from '../../../store/modes/lesson-view.js';
import { useApp, useAppState, useWords, useWorldIgnoringTimers } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { SendToServerButton } from './send-to-server-button.js';
import { useFaultWords } from '../faults/words.js';
import { loadMembers } from '../members/lazy.js';
import { allowsMembershipChanges } from '../../../../core/raft/capabilities.js';
import { canSetTimer } from '../timers/can-set-timer.js';
import { ActionButton, CommandButton } from './action-button.js';
import { disableIfUnsupportedLive, type Action, type ActionName } from './action.js';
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

/** Everything that the user can do to one server. */
export function ServerActionButtons({ id, onDone }: Props) {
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
      <SetTimerButton id={id} />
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

/** A button that leads to the server's timer field in Inspect. */
function SetTimerButton({ id }: Props): Markup {
  const { menu } = useFaultWords();
  const { raftarium } = useApp();
  const isOffered = useAppState(
    (state) => canSetTimer(state, id) && !partsHiddenByLesson(state).includes('details'),
  );
  function openField(): void {
    raftarium.pause();
    raftarium.highlightCauses(null);
    raftarium.select({ kind: 'node', id, by: 'set-timer' });
    raftarium.openTemporaryTab('inspect');
    raftarium.setPanelExpanded(true);
  }
  return (
    isOffered && (
      <ActionButton className="set-timer" onPress={openField}>
        {menu.setTimer}
      </ActionButton>
    )
  );
}

const CLOCK_RATES = [0.25, 0.5, 1, 2, 4];

function ClockRatePicker({ id: node }: Props) {
  const words = useFaultWords().node;
  const { stage } = useWords();
  const { raftarium } = useApp();
  const rate = useAppState((state) => state.moment.world.oddities.clocks[node] ?? 1);
  return (
    <select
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
    </select>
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
