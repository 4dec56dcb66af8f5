import { fetched } from '../../ui/lazy-component.js';

const loadExport = () => import('./index.js');

export const PictureFields = fetched(async () => (await loadExport()).PictureFields);
