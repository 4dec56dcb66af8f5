/** The canvas methods that the timeline uses. */
const METHODS = [
  'arc',
  'beginPath',
  'clearRect',
  'clip',
  'fill',
  'fillRect',
  'fillText',
  'lineTo',
  'moveTo',
  'quadraticCurveTo',
  'rect',
  'restore',
  'save',
  'scale',
  'stroke',
  'strokeRect',
  'translate',
] as const satisfies readonly (keyof OffscreenCanvasRenderingContext2D)[];

const measureText = (text: string) => ({ width: 7 * text.length });

/** A context that draws nothing, because Node has no canvas. */
export function createStubCanvasContext(): OffscreenCanvasRenderingContext2D {
  globalThis.Path2D ??= Object as unknown as typeof Path2D;
  const context = Object.fromEntries(METHODS.map((method) => [method, () => undefined]));
  return { ...context, measureText } as unknown as OffscreenCanvasRenderingContext2D;
}
