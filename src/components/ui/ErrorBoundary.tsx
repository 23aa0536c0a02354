import { Component, type ReactNode } from 'react';
import { Notice } from './Notice.tsx';

interface ErrorBoundaryProps {
  /** The data that the children show. The boundary resets when it changes. */
  readonly resetKey: unknown;
  /** The message to show if rendering fails. */
  readonly message: string;
  readonly children: ReactNode;
}

/**
 * Wraps components that show data from a program, a link or storage. Invalid data must not crash the page,
 * because the learner needs the rest of the page to remove it.
 */
export class ErrorBoundary extends Component<ErrorBoundaryProps, { readonly failed: boolean }> {
  override state = { failed: false };

  static getDerivedStateFromError() {
    return { failed: true };
  }

  override componentDidUpdate(before: ErrorBoundaryProps) {
    if (this.state.failed && before.resetKey !== this.props.resetKey) this.setState({ failed: false });
  }

  override render() {
    const { message, children } = this.props;
    return this.state.failed ? <Notice role="alert">{message}</Notice> : children;
  }
}
