package io.setkeeper.proxy;

/** A rewriter for the messages of one direction of a connection. */
interface MessageRewriter {
  /**
   * The size in bytes above which messages are never edited. No hello and no reply to one is that
   * large.
   */
  int LARGEST_EDITED = 64 * 1024;

  /**
   * Returns whether {@link #edit} must process this message. Called for every message, before any
   * of its bytes is passed on. Must return false above {@link #LARGEST_EDITED}.
   */
  boolean wants(MessageHeader header);

  /** Returns the message to pass on in place of this one, or the same message. */
  Message edit(Message message);
}
