import type { Plugin } from 'postcss';

/**
 * Named conditions for container queries: `@container page (--phone)`. Media queries would not do, because their rem
 * ignores the page's text size.
 */
const BREAKPOINTS: Readonly<Record<string, string>> = {
  '--very-narrow': 'width < 25rem',
  '--narrow': 'width < 44rem',
  '--very-low': 'height < 28rem',
  '--low': 'height < 30rem',
  '--low-for-lesson': 'height < 38rem',
  '--tall': 'height >= 60rem',
  '--upright': 'aspect-ratio < 6/5',
  '--one-column': '(--narrow) or (--upright)',
  '--two-columns': 'not (--one-column)',
  '--phone': '(--narrow) and (--upright)',
  // This uses px, because in rem a projector in presenter mode would be as short as a phone.
  '--sideways-phone': '(--two-columns) and (height < 400px) and (width < 1000px)',
  '--tablet': '(not (--narrow)) and (--upright) and (--tall)',
  '--small-frame': '(width >= 30rem) and (--narrow) and (not (--upright))',
  '--compact': 'width < 56rem',
  '--wide': 'width >= 72rem',
  '--very-wide': 'width >= 80rem',
  // Each of the following matches when one part of the page has too little room.
  '--low-for-headline': 'height < 24rem',
  '--low-for-many-logs': 'height < 26rem',
  '--low-for-full-size': 'height < 36rem',
  '--low-for-log-tabs': 'height < 50rem',
  '--low-for-tall-rows': 'height < 54rem',
  '--narrow-for-brand': 'width < 26rem',
  '--narrow-panel': 'width < 30rem',
  '--narrow-for-setup': 'width < 32rem',
  '--narrow-for-playback': 'width < 34rem',
  '--narrow-for-safety-line': 'width < 41rem',
  '--one-column-sheet': 'width < 50rem',
  '--narrow-for-navigation': '(width < 52rem) or (--sideways-phone)',
  '--narrow-for-legend': 'width < 60rem',
  '--narrow-for-undo-labels': 'width < 64rem',
};

function expandBreakpoints(query: string): string {
  return query.replaceAll(/--[\w-]+/g, (name) => {
    const condition = BREAKPOINTS[name];
    if (condition === undefined) throw new Error(`There is no breakpoint ${name}.`);
    return expandBreakpoints(condition);
  });
}

export const breakpointsPlugin: Plugin = {
  postcssPlugin: 'breakpoints',
  AtRule: {
    container(rule) {
      rule.params = expandBreakpoints(rule.params);
    },
  },
};
