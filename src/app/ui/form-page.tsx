import type { ReactNode } from 'react';
import type { Markup } from './jsx/jsx-runtime.js';
import './form-page.css';

interface Props {
  readonly className?: string;
  readonly title: string;
  readonly intro: string;
  /** The form's parts. Each part with the class `form-card` gets a frame. */
  readonly children: ReactNode;
}

/** The content of a sheet that is one form: a heading, a sentence about its purpose, and the fields. */
export function FormPage({ className = '', title, intro, children }: Props): Markup {
  return (
    <div className={`form-page stack reading-column ${className}`}>
      <header>
        <h1 className="section-title">{title}</h1>
        <p className="muted">{intro}</p>
      </header>
      {children}
    </div>
  );
}
