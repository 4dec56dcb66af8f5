import type { RaftariumPage } from '../browser/support/raftarium-page.js';

export const WINDOWS = {
  laptop: { width: 1366, height: 625 },
  projector: { width: 1280, height: 720 },
  tablet: { width: 820, height: 1100 },
  phone: { width: 390, height: 664 },
  sideways: { width: 844, height: 340 },
  frame: { width: 640, height: 400 },
  embed: { width: 700, height: 420 },
  'narrow-embed': { width: 360, height: 480 },
} as const;

export interface Camera {
  /** Waits until the page has loaded and drawn everything that it shows. */
  readonly waitUntilLoaded: () => Promise<void>;
  /** Saves a picture of the page. The name must be unique in the tour, and the same at every commit. */
  readonly takePicture: (name: string) => Promise<void>;
}

/** One page load, and the views that are drawn from it. */
export interface Tour {
  readonly subject: string;
  readonly window: keyof typeof WINDOWS;
  readonly address: string;
  /** If true, its pictures are the PNG files that Share saves, instead of screenshots. */
  readonly isExported?: boolean;
  readonly visit: (app: RaftariumPage, camera: Camera) => Promise<void>;
}

/** Returns the name that `--grep` matches, such as `scenario-figure-8-phone-en`. */
export function tourName({ subject, window, address }: Tour): string {
  return `${subject}-${window}-${/lang=(\w+)/.exec(address)?.[1] ?? 'en'}`;
}
