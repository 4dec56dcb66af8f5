import { ChevronLeft, ChevronRight, Pause, Play } from 'lucide-react';
import { useMessages } from '../../ui/app-context.js';
import type { Player } from './player.js';
import { Round } from './round.js';

interface Props extends Pick<Player, 'toggle' | 'step'> {
  readonly playing: boolean;
  readonly isAtStart?: boolean;
}

export function PlaybackButtons({ playing, isAtStart = false, toggle, step }: Props) {
  const words = useMessages().transport;
  return (
    <div className="buttons">
      <Round label={words.back} disabled={isAtStart} onClick={() => step(-1)}>
        <ChevronLeft />
      </Round>
      <Round label={playing ? words.pause : words.play} onClick={toggle}>
        {playing ? <Pause fill="currentColor" /> : <Play fill="currentColor" />}
      </Round>
      <Round label={words.step} onClick={() => step(1)}>
        <ChevronRight />
      </Round>
    </div>
  );
}
