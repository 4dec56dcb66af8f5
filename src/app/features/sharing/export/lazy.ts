import { lazyComponent } from '../../../ui/lazy-component.js';

const loadExport = () => import('./index.js');

export const PictureExportForm = lazyComponent(async () => (await loadExport()).PictureExportForm);
