/* oxlint-disable unicorn/consistent-function-scoping -- A function that runs in the page cannot use this file's scope. */
import type { Page } from '@playwright/test';

/** In px of the window. */
export interface Edges {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** A visible line of text, or a visible shape. A `plate` is the background of a label, note or speech bubble. */
export interface DiagramPart extends Edges {
  readonly kind: 'text' | 'plate' | 'server' | 'message' | 'trail' | 'figure';
  readonly name: string;
  readonly cornerRadius: number;
  /** The same number for all parts of one thing, such as a server's disc and its name. */
  readonly owner: number;
  readonly place: 'stage' | 'message' | 'logs';
  readonly opacity: number;
}

export interface DiagramParts {
  /** In the order in which the stage is painted, followed by the logs. */
  readonly parts: readonly DiagramPart[];
  readonly stage: Edges | null;
}

/** Measures what the cluster and the logs show. Text is measured without the space above and below its letters. */
export function measureDiagrams(page: Pick<Page, 'evaluate'>): Promise<DiagramParts> {
  return page.evaluate(() => {
    const LETTER_HEIGHT_EM = 0.72;
    const TRAIL_STEP_PX = 4;
    const MIN_OPACITY = 0.05;
    const OWNERS =
      '.message-label, .message, .press, .countdown, .client, .stage-note, .cell, .struck, .log-verdict';
    const SHAPES = [
      ['server', 'circle.disc'],
      ['plate', '.message-label rect, .stage-note > rect, .bubble'],
      ['message', '.message marker :is(rect, circle, ellipse)'],
      ['figure', '.ballot-place, .person'],
    ] as const;

    const parts: DiagramPart[] = [];
    const owners: Element[] = [];

    function add(
      kind: DiagramPart['kind'],
      element: Element,
      { left, right, top, bottom }: Edges,
      opacity: number,
      cornerRadius = 0,
    ): void {
      if (right - left <= 1 || bottom - top <= 1) return;
      const owner = element.closest(OWNERS) ?? element;
      if (!owners.includes(owner)) owners.push(owner);
      const quote = (one: Element) => `“${one.textContent.trim()}”`;
      const name = {
        text: quote(element),
        plate: `the background of ${quote(owner)}`,
        server: `server ${owner.getAttribute('data-node') ?? ''}`,
        message: 'a message',
        trail: 'the trail of a message',
        figure: element.matches('.person') ? 'a client' : 'a ballot',
      }[kind];
      const stagePlace = owner.matches('.message') ? 'message' : 'stage';
      const place = element.closest('.stage-box') === null ? 'logs' : stagePlace;
      const box = { left, right, top, bottom, cornerRadius };
      parts.push({ ...box, kind, name, owner: owners.indexOf(owner), place, opacity });
    }

    const isTransparent = (color: string) => /^none$|^rgba\(.*, 0\)$|\/ 0\)$/.test(color);

    function lettersOf({ x, y, width, height }: DOMRect, style: CSSStyleDeclaration): DOMRect {
      const letters = LETTER_HEIGHT_EM * parseFloat(style.fontSize);
      return new DOMRect(x, y + (height - letters) / 2, width, letters);
    }

    function linesOf(text: SVGTextElement): readonly DOMRect[] {
      const lines: DOMRect[] = [];
      for (let i = 0; i < text.getNumberOfChars(); i++) {
        const { x, y, width, height } = text.getExtentOfChar(i);
        const line = lines.at(-1);
        if (line !== undefined && y < line.y + line.height / 2) line.width = x + width - line.x;
        else lines.push(new DOMRect(x, y, width, height));
      }
      return lines;
    }

    /** Converts an element's own coordinates. `shift` is the position of the marker that contains it. */
    function toWindow(element: SVGGraphicsElement, box: DOMRect, shift: DOMPoint): DOMRect {
      const matrix = element.getScreenCTM()!;
      const [a, b] = [
        new DOMPoint(box.x, box.y).matrixTransform(matrix),
        new DOMPoint(box.x + box.width, box.y + box.height).matrixTransform(matrix),
      ];
      return new DOMRect(a.x + shift.x, a.y + shift.y, b.x - a.x, b.y - a.y);
    }

    function addSvgElement(
      element: SVGGraphicsElement,
      style: CSSStyleDeclaration,
      opacity: number,
      shift: DOMPoint,
    ): void {
      if (element instanceof SVGPolylineElement && element.matches('.trail')) {
        // A trail is measured as a row of dots.
        const width = parseFloat(style.strokeWidth);
        const length = element.points.length < 2 ? 0 : element.getTotalLength();
        for (let along = 0; along < length; along += TRAIL_STEP_PX) {
          const { x, y } = element.getPointAtLength(along);
          const dot = new DOMRect(x - width / 2, y - width / 2, width, width);
          add('trail', element, toWindow(element, dot, shift), opacity, width / 2);
        }
      }
      if (isTransparent(style.fill)) return;
      if (element instanceof SVGTextElement) {
        for (const line of linesOf(element))
          add('text', element, toWindow(element, lettersOf(line, style), shift), opacity);
        return;
      }
      const kind = SHAPES.find(([, selector]) => element.matches(selector))?.[0];
      if (kind === undefined) return;
      const own = element.getBBox();
      const box = toWindow(element, own, shift);
      const radius = element.matches('circle, ellipse')
        ? Infinity
        : (Number(element.getAttribute('rx')) * box.width) / own.width;
      add(kind, element, box, opacity, Math.min(radius, box.width / 2, box.height / 2));
    }

    function intersection(a: Edges, b: Edges): Edges {
      return {
        left: Math.max(a.left, b.left),
        right: Math.min(a.right, b.right),
        top: Math.max(a.top, b.top),
        bottom: Math.min(a.bottom, b.bottom),
      };
    }

    function addHtmlText(
      element: Element,
      style: CSSStyleDeclaration,
      opacity: number,
      clip: Edges,
    ): void {
      if (isTransparent(style.color)) return;
      for (const node of element.childNodes) {
        if (!(node instanceof Text) || node.data.trim() === '') continue;
        const range = document.createRange();
        range.selectNode(node);
        for (const line of range.getClientRects())
          add('text', element, intersection(lettersOf(line, style), clip), opacity);
      }
    }

    function visit(element: Element, outerOpacity: number, outerClip: Edges, shift: DOMPoint) {
      const style = getComputedStyle(element);
      const opacity = outerOpacity * Number(style.opacity);
      if (style.display === 'none' || style.clipPath === 'inset(50%)' || opacity < MIN_OPACITY)
        return;
      const clip =
        style.overflow === 'visible' || element instanceof SVGElement
          ? outerClip
          : intersection(outerClip, element.getBoundingClientRect());
      if (style.visibility === 'visible') {
        if (element instanceof SVGGraphicsElement) addSvgElement(element, style, opacity, shift);
        else if (element instanceof HTMLElement) addHtmlText(element, style, opacity, clip);
      }
      // The content of a marker is drawn where its anchor ends.
      if (element instanceof SVGPolylineElement && element.matches('.anchor')) {
        const { length } = element.points;
        const id = /#([\w-]+)/.exec(element.getAttribute('marker-end') ?? '')?.[1];
        if (length === 0 || id === undefined) return;
        const { x, y } = element.points.getItem(length - 1);
        const { a, d } = element.getScreenCTM()!;
        const end = new DOMPoint(a * x, d * y);
        for (const child of document.querySelectorAll(`#${id} > *`))
          visit(child, opacity, clip, end);
      }
      if (element.matches('marker, defs')) return;
      for (const child of element.children) visit(child, opacity, clip, shift);
    }

    const shown = (selector: string) =>
      [...document.querySelectorAll(selector)].filter((one) =>
        one.checkVisibility({ opacityProperty: true }),
      );
    for (const diagram of [...shown('.stage-box'), ...shown('section.log')])
      visit(diagram, 1, new DOMRect(0, 0, Infinity, Infinity), new DOMPoint());
    return { parts, stage: shown('.stage-box')[0]?.getBoundingClientRect().toJSON() ?? null };
  });
}
