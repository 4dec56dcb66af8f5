import { ChevronFirst, ChevronLast, ChevronLeft, ChevronRight } from 'lucide-react';
import { playbackWords } from '../../../i18n/catalogs/playback.js';
import { findLandmarkEvent, type LandmarkEventKind } from '../../store/landmark-events.js';
import { useApp, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { RoundIconButton } from './round-button.js';

const LANDMARKS: readonly LandmarkEventKind[] = ['election', 'commit', 'action'];

/** Jumps to either end of the run, or to the previous or next election, commit or user action. */
export function JumpToEventButtons() {
  const words = useCatalogWords(playbackWords);
  const { raftarium } = useApp();
  const atStart = useAppState(({ moment }) => moment.world.events === 0);
  const atEnd = useAppState(({ moment, branch }) => moment.world.events >= branch.tip.world.events);
  return (
    <ul className="go-to">
      <li>
        <span>{words.ends}</span>
        <RoundIconButton
          label={words.start}
          disabled={atStart}
          onClick={() => raftarium.seekStart()}
        >
          <ChevronFirst />
        </RoundIconButton>
        <RoundIconButton label={words.end} disabled={atEnd} onClick={() => raftarium.seekEnd()}>
          <ChevronLast />
        </RoundIconButton>
      </li>
      {LANDMARKS.map((landmark) => (
        <li key={landmark}>
          <span>{words[landmark].name}</span>
          <JumpButton landmark={landmark} direction={-1} />
          <JumpButton landmark={landmark} direction={1} />
        </li>
      ))}
    </ul>
  );
}

function JumpButton({
  landmark,
  direction,
}: {
  readonly landmark: LandmarkEventKind;
  readonly direction: 1 | -1;
}) {
  const words = useCatalogWords(playbackWords);
  const { raftarium } = useApp();
  const exists = useAppState(
    ({ branch, moment }) =>
      findLandmarkEvent(branch, landmark, moment.world.events, direction) !== null,
  );
  const { previous, next } = words[landmark];
  const label = direction === 1 ? next : previous;
  return (
    <RoundIconButton
      label={label}
      title={exists ? label : words.none}
      disabled={!exists}
      onClick={() => raftarium.jumpToLandmark(landmark, direction)}
    >
      {direction === 1 ? <ChevronRight /> : <ChevronLeft />}
    </RoundIconButton>
  );
}
