import { ChevronFirst, ChevronLeft, ChevronRight, Hourglass, Pause, Play } from 'lucide-react';
import type { MouseEvent, ReactNode } from 'react';
import { useWords } from '../../../ui/app-context.js';
import type { PlaybackTarget } from './playback-keys.js';

interface Props extends Pick<PlaybackTarget, 'toStart' | 'step'> {
  readonly toggle: (event: MouseEvent) => void;
  readonly playing: boolean;
  /** True if the run is playing, but waits for the user. */
  readonly isHeld?: boolean;
  readonly isAtStart?: boolean;
}

export function PlaybackButtons({
  playing,
  isHeld = false,
  isAtStart = false,
  toStart,
  toggle,
  step,
}: Props) {
  const words = useWords().playback;
  const playingIcon = isHeld ? <Hourglass /> : <Pause fill="currentColor" />;
  return (
    <div className="buttons line">
      <RoundButton
        className="to-start"
        label={words.start}
        disabled={isAtStart}
        data-acts
        onClick={toStart}
      >
        <ChevronFirst />
      </RoundButton>
      <RoundButton label={words.back} disabled={isAtStart} data-acts onClick={() => step(-1)}>
        <ChevronLeft />
      </RoundButton>
      <RoundButton className="play" label={playing ? words.pause : words.play} onClick={toggle}>
        {playing ? playingIcon : <Play fill="currentColor" />}
      </RoundButton>
      <RoundButton label={words.step} data-acts onClick={() => step(1)}>
        <ChevronRight />
      </RoundButton>
    </div>
  );
}

function RoundButton({
  label,
  className = '',
  ...props
}: {
  readonly label: string;
  readonly className?: string;
  readonly disabled?: boolean;
  readonly onClick: (event: MouseEvent) => void;
  readonly children: ReactNode;
}) {
  return (
    <button
      type="button"
      className={`round ${className}`}
      aria-label={label}
      title={label}
      {...props}
    />
  );
}
