/*
 * Signs for a request that has no result. They are drawn as strokes, about 14 units high. The commands are relative, so a
 * sign appears around the origin, or around the point to which a path has moved.
 */

export const CROSS_PATH = 'm-5,-5l10,10m0,-10l-10,10';
export const QUESTION_MARK_PATH =
  'm-3.6,-3.2c0,-4.8 7.4,-4.8 7.4,-0.2c0,2.8 -3.8,2.6 -3.8,5.8m0,2.2v2.6';
