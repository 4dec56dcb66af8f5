import type { ReactNode } from 'react';
import { CURRENT_LEADER_ALIAS } from '../../../../core/simulation/command.js';
import { findLeader, rulesOf } from '../../../../core/simulation/world.js';
import {
  FAULT_STRENGTHS,
  nameOfFaultStrength,
  type FaultStrengthName,
} from '../../../../i18n/fault-strengths.js';
import {
  useActivePanelToolName,
  useApp,
  useAppState,
  useIsLive,
  useWords,
  useWorldIgnoringTimers,
} from '../../../ui/app-context.js';
import { ClientRequestForm } from './client-request-form.js';
import type { ClientRequestDraft } from '../send/use-client-request-draft.js';
import { startManualMode } from '../faults/fault-tools.js';
import { useFaultWords } from '../faults/words.js';
import { loadMembers } from '../members/lazy.js';
import { loadPredict } from '../predict/lazy.js';
import { allowsMembershipChanges } from '../../../../core/raft/capabilities.js';
import { ActionButton, CommandButton } from './action-button.js';
import { PartitionButton } from './partition-button.js';
import { takeSnapshotAction } from './selection-actions.js';
import {
  commandsToTimeOutAll,
  leaderVoteGivesMajority,
  serversWithElectionTimers,
} from './time-out-all.js';
import './more-actions.css';

interface Props {
  readonly draft: ClientRequestDraft;
  readonly close: () => void;
  /** The first item. */
  readonly children: ReactNode;
}

/** The content of the "More" menu. It starts with the actions that do not fit in the action bar. */
export function MoreActions({ draft, close, children }: Props) {
  const isLive = useIsLive();
  const { names } = useWords().actions;
  const { raftarium } = useApp();
  const { capabilities } = useWorldIgnoringTimers();
  const tool = useActivePanelToolName();
  const item = (label: string, press: () => unknown, shortcut?: string) => (
    <ActionButton
      className="menu-item"
      shortcut={shortcut}
      onPress={() => {
        close();
        press();
      }}
    >
      {label}
    </ActionButton>
  );
  const changeMembers = async () => (await loadMembers()).openMembershipDraft(raftarium);
  const predict = async () => (await loadPredict()).togglePredictionMode(raftarium);
  const isFreePlay = useAppState(({ runDescription }) => runDescription === null);
  const { startOver } = useFaultWords().more;
  return (
    <div className={isLive ? 'more-actions' : 'more-actions with-groups'}>
      <div>
        {children}
        <ClientRequestForm draft={draft} onSent={close} />
        <PartitionButton className="menu-item" onDone={close} />
        {!isLive && item(names.clusterSize, () => raftarium.toggleSheet('setup'))}
        {allowsMembershipChanges(capabilities) && item(names.changeMembers, changeMembers)}
      </div>
      {!isLive && (
        <>
          <hr />
          <div>
            <RequestStreamPicker />
            <RandomFaultPicker />
          </div>
          <hr />
          <div>
            <TimerButtons close={close} />
          </div>
          <hr />
          <div>
            <SnapshotsButton close={close} />
            {item(names.byHand, () => startManualMode(raftarium), 'H')}
            {/* Predict would discard the choices that the user has made in another tool. */}
            {tool === null && item(names.predict, predict, 'G')}
            {isFreePlay && item(startOver, () => raftarium.startOver())}
          </div>
        </>
      )}
    </div>
  );
}

/** Intervals between automatic requests; 0 stands for none. */
const INTERVALS_MS = [0, 500, 200, 100, 50];

function RequestStreamPicker() {
  const words = useFaultWords().more;
  const { raftarium } = useApp();
  const every = useAppState((state) => state.moment.world.stream?.every ?? 0);
  return (
    <MenuPicker
      label={words.stream}
      note={words.streamNote}
      value={`${every}`}
      options={[...new Set([...INTERVALS_MS, every])].map((ms) => [
        `${ms}`,
        ms === 0 ? words.strengths.off : words.every(ms),
      ])}
      onChange={(ms) =>
        raftarium.dispatch({ do: 'stream', to: CURRENT_LEADER_ALIAS, every: Number(ms) || null })
      }
    />
  );
}

function RandomFaultPicker() {
  const words = useFaultWords().more;
  const { raftarium } = useApp();
  const current = useAppState(({ moment }) =>
    nameOfFaultStrength(moment.world.weather?.strength ?? 0),
  );
  const names = Object.keys(FAULT_STRENGTHS) as FaultStrengthName[];
  return (
    <MenuPicker
      label={words.randomFaults}
      note={words.randomFaultsNote}
      value={current}
      options={names.map((name) => [name, words.strengths[name]])}
      onChange={(name) => raftarium.dispatch({ do: 'weather', strength: FAULT_STRENGTHS[name] })}
    />
  );
}

function TimerButtons({ close }: Pick<Props, 'close'>) {
  const { notes } = useFaultWords();
  const { names } = useWords().actions;
  const { raftarium } = useApp();
  const hasTimers = useAppState(({ moment }) => serversWithElectionTimers(moment.world).length > 0);
  const cannotSplit = useAppState(({ moment }) => leaderVoteGivesMajority(moment.world));
  const impossible = hasTimers ? undefined : 'noTimers';
  function timeOutAll(): void {
    raftarium.dispatchAll(commandsToTimeOutAll(raftarium.playhead().moment.world));
    close();
  }
  return (
    <>
      <ActionButton
        className="menu-item"
        note={notes.meet}
        impossible={impossible}
        onPress={timeOutAll}
      >
        {names.meet}
      </ActionButton>
      {cannotSplit && <p className="note">{notes.leaderDecides}</p>}
      <CommandButton
        className="menu-item"
        note={notes.spread}
        action={{ name: 'spread', command: { do: 'spread' }, impossible }}
        onDone={close}
      />
    </>
  );
}

/** Takes a snapshot on the leader. It is offered only if snapshots are on. */
function SnapshotsButton({ close }: Pick<Props, 'close'>) {
  const words = useFaultWords().more;
  const world = useWorldIgnoringTimers();
  const leader = findLeader(world);
  if (leader === null || !rulesOf(world).compacts()) return null;
  return (
    <CommandButton className="menu-item" action={takeSnapshotAction(leader)} onDone={close}>
      {words.leaderSnapshot}
    </CommandButton>
  );
}

interface PickerProps<Value extends string> {
  readonly label: string;
  readonly note?: string;
  readonly value: Value;
  readonly options: readonly (readonly [value: Value, text: string])[];
  readonly onChange: (value: Value) => void;
}

function MenuPicker<Value extends string>(props: PickerProps<Value>) {
  const { label, note, value, options, onChange } = props;
  return (
    <label className="menu-item" title={note}>
      {label}
      <small aria-hidden="true">{options.find(([option]) => option === value)?.[1]}</small>
      <select
        aria-label={label}
        value={value}
        onChange={({ target }) => onChange(target.value as Value)}
      >
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}
