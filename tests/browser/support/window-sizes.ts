/** Common windows, from a large screen to one at 400 % zoom: width and height in px. */
export const WINDOW_SIZES = [
  [1920, 950],
  [1440, 789],
  [1366, 625],
  [1280, 720],
  [1280, 585],
  [960, 475],
  [800, 580],
  [640, 400],
  [480, 360],
  [390, 664],
  [844, 340],
  [320, 256],
] as const;
