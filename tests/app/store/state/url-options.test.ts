import { describe, expect, it } from 'vitest';
import {
  findInvalidUrlOptions,
  parseUrlOptions,
} from '../../../../src/app/store/state/url-options.js';

const NO_OPTIONS = {
  preferences: {},
  speed: null,
  autoplay: null,
  presenting: null,
  hiddenParts: [],
};

describe('URL options', () => {
  it.each([
    ['', {}],
    ['?lang=zh&theme=dark', { preferences: { language: 'zh', theme: 'dark' } }],
    ['?speed=1/20&play=yes', { speed: 1 / 20, autoplay: true }],
    ['?speed=1%2F20&play=no', { speed: 1 / 20, autoplay: false }],
    ['?present=yes', { presenting: true }],
    ['?parts=stage,log', { hiddenParts: ['bar', 'sentence', 'actions'] }],
    // Unknown values are ignored, without any effect on others.
    ['?theme=drak&lang=en&utm_source=mail', { preferences: { language: 'en' } }],
    ['?speed=3&parts=lgo&play', {}],
  ])('are parsed from “%s”', (search, options) => {
    expect(parseUrlOptions(search)).toEqual({ ...NO_OPTIONS, ...options });
  });

  it('report an invalid value together with the allowed values', () => {
    expect(findInvalidUrlOptions('?theme=drak&parts=log,stag&utm_source=mail')).toEqual([
      ['theme=drak', ['light', 'dark']],
      ['parts=stag', ['bar', 'sentence', 'stage', 'actions', 'log']],
    ]);
  });
});
