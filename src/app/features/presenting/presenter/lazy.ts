import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadPresenter = () => import('./index.js');

export const LectureMenu = lazyComponent(async () => (await loadPresenter()).LectureMenu, null);
export const LectureSlideHeadline = lazyComponent(
  async () => (await loadPresenter()).LectureSlideHeadline,
);
