import { describe, expect, it } from 'vitest';
import { strangeIn, wishesIn } from '../../../src/app/store/url-options.js';

const NONE = { preferences: {}, speed: null, plays: null, presents: null, without: [] };

describe('URL options', () => {
  it.each([
    ['', {}],
    ['?lang=zh&theme=dark', { preferences: { language: 'zh', theme: 'dark' } }],
    ['?speed=1/20&play=yes', { speed: 1 / 20, plays: true }],
    ['?speed=1%2F20&play=no', { speed: 1 / 20, plays: false }],
    ['?present=yes', { presents: true }],
    ['?parts=stage,log', { without: ['bar', 'sentence', 'actions'] }],
    // Unknown values are ignored, without any effect on others.
    ['?theme=drak&lang=en&utm_source=mail', { preferences: { language: 'en' } }],
    ['?speed=3&parts=lgo&play', {}],
  ])('are parsed from “%s”', (search, wishes) => {
    expect(wishesIn(search)).toEqual({ ...NONE, ...wishes });
  });

  it('with invalid values are reported with the valid ones', () => {
    expect(strangeIn('?theme=drak&parts=log,stag&utm_source=mail')).toEqual([
      ['theme=drak', ['light', 'dark']],
      ['parts=stag', ['bar', 'sentence', 'stage', 'actions', 'log']],
    ]);
  });
});
