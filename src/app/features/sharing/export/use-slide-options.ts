import { useDiagramLayers } from '../../../diagrams/diagram-layers.js';
import { useAppState } from '../../../ui/app-context.js';
import type { PictureOptions } from './offscreen-page.js';

/** Returns the options for a picture of the whole page, in the page's theme and language. */
export function useSlideOptions(): PictureOptions {
  const { theme, language } = useAppState((state) => state.preferences);
  return { subject: 'all', theme, language, layers: useDiagramLayers() };
}
