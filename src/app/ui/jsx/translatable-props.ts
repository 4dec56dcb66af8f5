/**
 * The props that are rewritten so that the page survives a browser's translation feature. A translator replaces text
 * nodes with its own elements. React would keep updating the detached nodes, and throw when removing them. React keeps
 * no reference to a text node that is an element's only child, so every text is made an only child.
 */
import { createContext, createElement, use, type ReactElement, type ReactNode } from 'react';

export interface ElementProps {
  readonly children?: ReactNode;
  readonly fallback?: ReactNode;
  readonly translate?: 'yes' | 'no';
}

const CODE_TAGS = new Set(['code', 'kbd', 'pre']);

const IsInSvgText = createContext(false);

/** The props of a JSX element, changed so that a translator can replace its text, and leaves code alone. */
export function browserTranslationSafeProps(type: unknown, props: ElementProps): ElementProps {
  if (typeof type === 'string') {
    const children = childrenOfTag(type, props.children);
    if (CODE_TAGS.has(type)) return { translate: 'no', ...props, children };
    return children === props.children ? props : { ...props, children };
  }
  if (!rendersIntoParent(type)) return props;
  return {
    ...props,
    children: wrapTexts(props.children),
    ...('fallback' in props && { fallback: wrapTexts(props.fallback) }),
  };
}

/**
 * Returns whether a type is a fragment, Suspense or a context. These have no DOM element, so even their only child can
 * have siblings.
 */
function rendersIntoParent(type: unknown): boolean {
  return typeof type === 'symbol' || (type instanceof Object && 'Provider' in type);
}

function childrenOfTag(tag: string, children: ReactNode): ReactNode {
  if (typeof children !== 'object' || children === null) return children;
  if (hasNoElements(children)) return textOf(children);
  const wrapped = wrapTexts(children);
  return tag === 'text'
    ? createElement(IsInSvgText, { value: true }, ...(isList(wrapped) ? wrapped : [wrapped]))
    : wrapped;
}

/**
 * Wraps each sequence of adjacent texts in one element, so that the sequence remains one item of a flex box or grid.
 * Other children keep their indexes, so React preserves their state and focus.
 */
function wrapTexts(children: ReactNode): ReactNode {
  if (!isList(children)) return isText(children) ? textRun(textOf(children), 0) : children;
  if (!hasText(children)) return children;
  let start = 0;
  return children.map((child, i) => {
    if (!hasNoElements(child)) {
      start = i + 1;
      return wrapTexts(child);
    }
    const isEnd = i === children.length - 1 || !hasNoElements(children[i + 1]);
    return isEnd ? textRun(textOf(children.slice(start, i + 1)), start) : null;
  });
}

function textRun(text: string, index: number): ReactNode {
  return text === '' ? null : createElement(TextRun, { key: `text-run ${index}`, text });
}

/**
 * Wraps a text in an element of its own. It is a custom element, because the style sheets' rules would match a span.
 */
function TextRun({ text }: { readonly text: string }): ReactElement {
  if (use(IsInSvgText)) return createElement('tspan', null, text);
  return createElement('text-run', /^ +$/.test(text) ? { className: 'spaces' } : null, text);
}

function isList(node: ReactNode): node is readonly ReactNode[] {
  return Array.isArray(node);
}

function isText(node: ReactNode): node is string | number {
  return typeof node === 'string' || typeof node === 'number';
}

function hasText(node: ReactNode): boolean {
  return isList(node) ? node.some(hasText) : isText(node);
}

function hasNoElements(node: ReactNode): boolean {
  return isList(node) ? node.every(hasNoElements) : typeof node !== 'object' || node === null;
}

function textOf(node: ReactNode): string {
  if (isList(node)) return node.map(textOf).join('');
  return isText(node) ? String(node) : '';
}
