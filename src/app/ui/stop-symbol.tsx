import { Play, Square } from 'lucide-react';
import type { StoryStop } from '../../teaching/scenarios/story-items.js';

/** Shows the number of a scenario stop, or an icon for the scenario's start or end. */
export function StopSymbol({ stop }: { readonly stop: Pick<StoryStop, 'place' | 'number'> }) {
  if (stop.place === 'between') return <>{stop.number}</>;
  const Icon = stop.place === 'start' ? Play : Square;
  return <Icon size="0.65em" fill="currentColor" aria-hidden="true" />;
}
