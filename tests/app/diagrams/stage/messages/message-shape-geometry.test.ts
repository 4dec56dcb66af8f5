// @module-tag slow
import { describe, expect, it } from 'vitest';
import {
  centerToBorderDistance,
  signedDistanceToShape,
  type MessageShapeSize,
} from '../../../../../src/app/diagrams/stage/messages/message-shape-geometry.js';

const BEAD: MessageShapeSize = { halfWidth: 6.5, halfHeight: 6.5, cornerRadius: 6.5 };
const SQUARE: MessageShapeSize = { halfWidth: 13, halfHeight: 13, cornerRadius: 4 };
const CAPSULE: MessageShapeSize = { halfWidth: 70, halfHeight: 15, cornerRadius: 8 };
const shapes = Object.entries({ bead: BEAD, square: SQUARE, capsule: CAPSULE });

describe('The distance to a glyph’s border', () => {
  it.each(shapes)('lies on the outline of a %s at every angle', (_, extent) => {
    for (let degrees = -180; degrees <= 540; degrees++) {
      const edge = centerToBorderDistance(extent, degrees);
      const angle = (degrees * Math.PI) / 180;
      const point = { x: edge * Math.cos(angle), y: edge * Math.sin(angle) };
      expect(signedDistanceToShape(extent, point)).toBeCloseTo(0, 1);
    }
  });
});
