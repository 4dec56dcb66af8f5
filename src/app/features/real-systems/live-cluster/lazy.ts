import { lazyComponent } from '../../../ui/lazy-component.js';

const loadLiveCluster = () => import('./index.js');

export const ConnectSheet = lazyComponent(async () => (await loadLiveCluster()).ConnectSheet);
export const LiveClusterButtons = lazyComponent(
  async () => (await loadLiveCluster()).LiveClusterButtons,
);
export const LiveActionErrorNotice = lazyComponent(
  async () => (await loadLiveCluster()).LiveActionErrorNotice,
);
export const SaveRecordingButton = lazyComponent(
  async () => (await loadLiveCluster()).SaveRecordingButton,
  null,
);
