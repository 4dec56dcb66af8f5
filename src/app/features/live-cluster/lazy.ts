import { lazyComponent } from '../../ui/lazy-component.js';

const loadAttached = () => import('./index.js');

export const ConnectSheet = lazyComponent(async () => (await loadAttached()).ConnectSheet);
export const LiveClusterButtons = lazyComponent(
  async () => (await loadAttached()).LiveClusterButtons,
);
export const LiveActionErrorNotice = lazyComponent(
  async () => (await loadAttached()).LiveActionErrorNotice,
);
export const SaveRecordingButton = lazyComponent(
  async () => (await loadAttached()).SaveRecordingButton,
  null,
);
