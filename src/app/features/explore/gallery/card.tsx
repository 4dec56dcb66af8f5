import type { ReactNode } from 'react';

interface CardProps {
  readonly title: string;
  readonly onClick: () => void;
  readonly isCurrent?: boolean;
  readonly isExpanded?: boolean | undefined;
  readonly children?: ReactNode;
  /** A second button, which cannot be inside the card's own. */
  readonly extra?: ReactNode;
}

export function Card({ title, onClick, isCurrent, isExpanded, children, extra }: CardProps) {
  return (
    <li>
      <button
        type="button"
        className="card"
        aria-current={isCurrent}
        aria-expanded={isExpanded}
        onClick={onClick}
      >
        <b>{title}</b> {children}
      </button>
      {extra}
    </li>
  );
}
