/** A style sheet that belongs to a component. */
declare module '*.css';
