import type { ReactNode } from 'react';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import type { Raftarium } from '../../store/store.js';
import { startCutTool, startManualMode, startPartitionTool } from './fault-tools.js';
import { useFaultWords } from './words.js';

const RANDOM_FAULT_STRENGTHS = { off: 0, light: 0.1, rough: 0.4, storm: 1 } as const;
type StrengthName = keyof typeof RANDOM_FAULT_STRENGTHS;

function nameOfStrength(strength: number): StrengthName {
  if (strength === 0) return 'off';
  return strength <= 0.2 ? 'light' : strength <= 0.7 ? 'rough' : 'storm';
}

/** Controls for cutting links, moving timers, random faults, and choosing each event manually. */
export function FaultControls() {
  return (
    <div className="break-it">
      <LinkControls />
      <TimerControls />
      <RandomFaultControls />
      <ManualModeControls />
    </div>
  );
}

function LinkControls() {
  const words = useFaultWords().breakIt;
  const hasOneNode = useAppState((state) => state.moment.world.servers.length < 2);
  const hasNoCuts = useAppState((state) => state.moment.world.cuts.length === 0);
  const noLinksReason = hasOneNode ? words.noLinks : null;
  return (
    <Section title={words.links}>
      <FaultButton name={words.cut} disabledReason={noLinksReason} onPress={startCutTool} />
      <FaultButton
        name={words.partition}
        disabledReason={noLinksReason}
        onPress={(raftarium) => startPartitionTool(raftarium)}
      />
      <FaultButton
        name={words.healAll}
        disabledReason={hasNoCuts ? words.nothingCut : null}
        onPress={dispatching({ do: 'heal-all' })}
      />
    </Section>
  );
}

function TimerControls() {
  const words = useFaultWords().breakIt;
  const hasNoTimers = useAppState(({ moment: { world } }) =>
    world.servers.every(({ status, node }) => status !== 'up' || node.electionTimer === null),
  );
  const reason = hasNoTimers ? words.noTimers : null;
  return (
    <Section title={words.timers}>
      <FaultButton
        name={words.meet}
        note={words.meetNote}
        disabledReason={reason}
        onPress={dispatching({ do: 'meet' })}
      />
      <FaultButton
        name={words.spread}
        note={words.spreadNote}
        disabledReason={reason}
        onPress={dispatching({ do: 'spread' })}
      />
    </Section>
  );
}

function RandomFaultControls() {
  const words = useFaultWords().breakIt;
  const { raftarium } = useApp();
  const currentStrength = useAppState(({ moment }) =>
    nameOfStrength(moment.world.weather?.strength ?? 0),
  );
  return (
    <Section title={words.randomFaults} note={words.randomFaultsNote}>
      <div className="switch" role="group" aria-label={words.randomFaults}>
        {(Object.keys(RANDOM_FAULT_STRENGTHS) as StrengthName[]).map((name) => (
          <button
            key={name}
            type="button"
            aria-pressed={currentStrength === name}
            onClick={() =>
              raftarium.dispatch({ do: 'weather', strength: RANDOM_FAULT_STRENGTHS[name] })
            }
          >
            {words.strengths[name]}
          </button>
        ))}
      </div>
    </Section>
  );
}

function ManualModeControls() {
  const words = useFaultWords().breakIt;
  return (
    <Section title={words.hand} note={words.handNote}>
      <FaultButton name={words.choose} onPress={startManualMode} />
    </Section>
  );
}

function Section({
  title,
  note,
  children,
}: {
  readonly title: string;
  readonly note?: string;
  readonly children: ReactNode;
}) {
  return (
    <section>
      <h3>{title}</h3>
      <div className="row">{children}</div>
      {note !== undefined && <p className="note">{note}</p>}
    </section>
  );
}

const dispatching = (command: SimulationCommand) => (raftarium: Raftarium) =>
  raftarium.dispatch(command);

/** A disabled button gives the reason in its title. */
function FaultButton({
  name,
  note,
  disabledReason = null,
  onPress,
}: {
  readonly name: string;
  readonly note?: string;
  readonly disabledReason?: string | null;
  readonly onPress: (raftarium: Raftarium) => void;
}) {
  const { raftarium } = useApp();
  return (
    <button
      type="button"
      disabled={disabledReason !== null}
      title={disabledReason ?? note}
      onClick={() => onPress(raftarium)}
    >
      {name}
    </button>
  );
}
