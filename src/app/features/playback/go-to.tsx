import { ChevronFirst, ChevronLast, ChevronLeft, ChevronRight } from 'lucide-react';
import { goToWords } from '../../../i18n/catalogs/go-to.js';
import { landmarkFrom, type Landmark } from '../../store/landmarks.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { Round } from './round.js';

const LANDMARKS: readonly Landmark[] = ['election', 'commit', 'action'];

/** Jumps to either end of the run, or to the previous or next election, commit or user action. */
export function GoTo() {
  const words = useWordsOf(goToWords);
  const { raftarium } = useApp();
  const atStart = useSlice(({ moment }) => moment.world.events === 0);
  const atEnd = useSlice(({ moment, branch }) => moment.world.events >= branch.tip.world.events);
  return (
    <ul className="go-to">
      <li>
        <span>{words.ends}</span>
        <Round label={words.start} disabled={atStart} onClick={() => raftarium.toStart()}>
          <ChevronFirst />
        </Round>
        <Round label={words.end} disabled={atEnd} onClick={() => raftarium.toEnd()}>
          <ChevronLast />
        </Round>
      </li>
      {LANDMARKS.map((landmark) => (
        <li key={landmark}>
          <span>{words[landmark].name}</span>
          <Jump landmark={landmark} direction={-1} />
          <Jump landmark={landmark} direction={1} />
        </li>
      ))}
    </ul>
  );
}

function Jump({
  landmark,
  direction,
}: {
  readonly landmark: Landmark;
  readonly direction: 1 | -1;
}) {
  const words = useWordsOf(goToWords);
  const { raftarium } = useApp();
  const exists = useSlice(
    ({ branch, moment }) => landmarkFrom(branch, landmark, moment.world.events, direction) !== null,
  );
  const { previous, next } = words[landmark];
  const label = direction === 1 ? next : previous;
  return (
    <Round
      label={label}
      title={exists ? label : words.none}
      disabled={!exists}
      onClick={() => raftarium.jump(landmark, direction)}
    >
      {direction === 1 ? <ChevronRight /> : <ChevronLeft />}
    </Round>
  );
}
