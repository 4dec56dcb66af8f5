import { fetched } from '../../ui/lazy-component.js';

/** Fetched together with the sharing panel. */
export const PictureFields = fetched(
  async () => (await import('./picture-fields.js')).PictureFields,
);
