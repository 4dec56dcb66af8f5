import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadClass = () => import('./index.js');

export const LectureMenu = lazyComponent(async () => (await loadClass()).LectureMenu, null);
export const LectureSlideHeadline = lazyComponent(
  async () => (await loadClass()).LectureSlideHeadline,
);
