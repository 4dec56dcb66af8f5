import { lazyComponent } from '../../ui/lazy-component.js';

export const loadPresenter = () => import('./index.js');

export const LecturePlaylistEditor = lazyComponent(
  async () => (await loadPresenter()).LecturePlaylistEditor,
);
export const LecturePlaylistView = lazyComponent(
  async () => (await loadPresenter()).LecturePlaylistView,
);
export const ExitPresenterButton = lazyComponent(
  async () => (await loadPresenter()).ExitPresenterButton,
  null,
);
export const LectureSlideHeadline = lazyComponent(
  async () => (await loadPresenter()).LectureSlideHeadline,
);
export const EndDetourButton = lazyComponent(
  async () => (await loadPresenter()).EndDetourButton,
  null,
);
