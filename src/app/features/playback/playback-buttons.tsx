import { ChevronLeft, ChevronRight, Pause, Play } from 'lucide-react';
import { useWords } from '../../ui/app-context.js';
import type { Player } from './player.js';
import { RoundIconButton } from './round-button.js';

interface Props extends Pick<Player, 'toggle' | 'step'> {
  readonly playing: boolean;
  readonly isAtStart?: boolean;
}

export function PlaybackButtons({ playing, isAtStart = false, toggle, step }: Props) {
  const words = useWords().playback;
  return (
    <div className="buttons">
      <RoundIconButton label={words.back} disabled={isAtStart} onClick={() => step(-1)}>
        <ChevronLeft />
      </RoundIconButton>
      <RoundIconButton label={playing ? words.pause : words.play} onClick={toggle}>
        {playing ? <Pause fill="currentColor" /> : <Play fill="currentColor" />}
      </RoundIconButton>
      <RoundIconButton label={words.step} onClick={() => step(1)}>
        <ChevronRight />
      </RoundIconButton>
    </div>
  );
}
