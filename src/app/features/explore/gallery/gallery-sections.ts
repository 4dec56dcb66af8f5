import { LISTED_TOPICS } from '../../course/scenarios/scenario-order.js';

export const REAL_SYSTEMS = ['real-etcd', 'own', 'connect'] as const;

export type RealSystem = (typeof REAL_SYSTEMS)[number];

/** The gallery's sections in display order, with the basics before the extensions. */
export const GALLERY_SECTIONS = [
  'questions',
  'start',
  ...LISTED_TOPICS,
  'comparisons',
  'real',
] as const;

export type GallerySection = (typeof GALLERY_SECTIONS)[number];
