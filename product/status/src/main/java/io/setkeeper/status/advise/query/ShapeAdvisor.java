package io.setkeeper.status.advise.query;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.query.NoIndex.Cause;
import io.setkeeper.status.advise.query.SlowTotals.Measure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Decides which indexes one shape lacks, or why none would help. Pure. */
final class ShapeAdvisor {
  /** An operation that examines fewer documents is slow for another reason. */
  private static final int MIN_EXAMINED = 1000;

  /** A {@code $lookup} may read its collection once for each document. */
  private static final int MIN_JOINED = 100;

  private static final int MIN_GAIN = 10;
  private static final int MAX_INDEXES = 64;
  private static final String ONLY_IF_FEW =
      "It helps only if few documents match its fields, which the log doesn't say.";

  /** An index that a shape lacks. */
  record Wanted(
      CollectionFacts collection,
      IndexCollation collation,
      IndexNeed need,
      boolean isSparse,
      SlowShape shape,
      List<String> notes) {}

  private final SlowShape shape;
  private final Map<String, CollectionFacts> collections;
  private final Map<String, List<CollectionScan>> scans;
  private final Function<CollectionFacts, ArrayFields> arrays;
  private final JsonNode pipeline;
  private final String plan;

  /** Only those of that plan: operations that ran after an index was created have another. */
  private final SlowTotals totals;

  private final List<Wanted> wanted = new ArrayList<>();
  private final List<NoIndex> causes = new ArrayList<>();

  ShapeAdvisor(
      SlowShape shape,
      Map<String, CollectionFacts> collections,
      Map<String, List<CollectionScan>> scans,
      Function<CollectionFacts, ArrayFields> arrays) {
    this.shape = shape;
    this.scans = scans;
    this.arrays = arrays;
    this.collections = collections;
    this.pipeline = shape.query().pipeline();
    this.plan = shape.plan();
    this.totals = shape.plans().getOrDefault(plan, SlowTotals.NONE);
    CollectionFacts collection = collections.get(shape.query().namespace());
    if (collection != null && (!plan.isEmpty() || has("$match"))) {
      advise(collection);
    }
  }

  List<Wanted> wanted() {
    return wanted;
  }

  /** Why the shape gets no index. Empty if it gets one, or examines too little to need one. */
  Optional<NoIndex> cause() {
    return wanted.isEmpty() ? causes.stream().findFirst() : Optional.empty();
  }

  private void advise(CollectionFacts collection) {
    long examined =
        perOperation(
            Math.max(totals.get(Measure.DOCS_EXAMINED), totals.get(Measure.KEYS_EXAMINED)));
    if (isMeasured() && examined < MIN_EXAMINED) {
      return;
    }
    if (!collection.type().equals("collection")) {
      if (isMeasured()) {
        refuse(Cause.NO_COLLECTION);
      }
      return;
    }
    // The query's collation also applies to the collections that it joins.
    IndexCollation collation =
        pipeline
            .valueStream()
            .filter(it -> it.has("collation"))
            .map(it -> IndexCollation.of(it.path("collation")))
            .findFirst()
            .orElse(collection.collation());
    List<CollectionScan> joins = CollectionScan.joins(collection.namespace(), pipeline);
    long own = examined;
    if (!joins.isEmpty()) {
      long read =
          isCollectionScan()
              ? collection.documents()
              : perOperation(totals.get(Measure.KEYS_EXAMINED));
      own = Math.min(examined, read);
      // Only what it examined beyond its own documents can be a scan of another collection.
      long others = isMeasured() ? Math.max(examined - own, examined / 2) : Long.MAX_VALUE;
      joins.forEach(it -> adviseJoin(it, collation, others));
    }
    CollectionScan scan = CollectionScan.of(collection.namespace(), pipeline);
    boolean isWasteful = own >= MIN_EXAMINED && !needsMost(own);
    if ((isWasteful || !isMeasured()) && !has("hint")) {
      scan.geoIndexes().forEach((field, kind) -> adviseGeo(field, kind, collection));
    }
    if (isWasteful && !has("truncated")) {
      scan.textEqualities().ifPresent(it -> adviseText(it, collection, collation));
    }
    boolean isExplained = causes.stream().anyMatch(NoIndex::isMismatch);
    if (!isExplained && (isMeasured() ? own >= MIN_EXAMINED : readsEverything(scan, collection))) {
      adviseScan(scan, collection, collation, own);
    }
  }

  /** Notes if a field has a geospatial index, but not of the kind that its condition needs. */
  private void adviseGeo(String field, String kind, CollectionFacts collection) {
    List<ExistingIndex> indexes =
        collection.indexes().stream()
            .filter(it -> it.type() == ExistingIndex.Type.GEO && it.kinds().containsKey(field))
            .toList();
    Optional<ExistingIndex> fitting =
        indexes.stream()
            .filter(it -> kind.equals(it.kinds().get(field)))
            .min(Comparator.comparing(it -> !it.isIn(plan)));
    if (fitting.isEmpty() && !indexes.isEmpty()) {
      String key = QueryShape.literal(Json.object().put(field, ShapeWriter.quoted(kind)));
      Cause cause = kind.equals("2d") ? Cause.NEEDS_2D : Cause.NEEDS_2DSPHERE;
      causes.add(new NoIndex(shape, cause, List.of(indexes.getFirst().name(), key), false));
    }
    fitting
        .filter(it -> it.isHidden() || (isNewer(it) && !it.isIn(plan)))
        .ifPresent(this::notYetUsed);
  }

  /**
   * Notes if the text index lacks equalities as its prefix. A search without them would then fail,
   * so it prefers those that all searches in the log have. A prefix can't be an array.
   */
  private void adviseText(
      List<String> equalities, CollectionFacts collection, IndexCollation collation) {
    Optional<ExistingIndex> found =
        collection.indexes().stream()
            .filter(it -> it.type() == ExistingIndex.Type.TEXT && it.collation().matches(collation))
            .findFirst();
    if (found.isEmpty()) {
      return;
    }
    ExistingIndex index = found.get();
    List<String> missing =
        equalities.stream()
            .filter(it -> !index.textPrefix().contains(it) && !index.kinds().containsKey(it))
            .filter(it -> arrays.apply(collection).on(it, true).isEmpty())
            .toList();
    List<String> shared = new ArrayList<>(missing);
    scans
        .getOrDefault(collection.namespace(), List.of())
        .forEach(it -> it.textEqualities().ifPresent(shared::retainAll));
    if (!index.textPrefix().isEmpty() && isNewer(index) && !index.isIn(plan)) {
      notYetUsed(index);
    } else if (!missing.isEmpty()) {
      List<String> prefix = shared.isEmpty() ? missing : shared;
      Cause cause = shared.isEmpty() ? Cause.TEXT_PREFIX_CONFLICT : Cause.TEXT_PREFIX;
      List<String> names =
          List.of(index.name(), String.join(" and ", prefix), index.textKeyWith(prefix));
      causes.add(new NoIndex(shape, cause, names, false));
    }
  }

  /** Whether it returns or skips more than a tenth of what it examines. */
  private boolean needsMost(long examined) {
    long needed =
        perOperation(totals.get(Measure.RETURNED)) + perOperation(totals.get(Measure.SKIPPED));
    return isMeasured() && !has("$unwind") && needed * MIN_GAIN > examined;
  }

  /** For an operation that still runs or has failed, only the plan and the indexes can tell. */
  private boolean readsEverything(CollectionScan scan, CollectionFacts collection) {
    if (collection.documents() < MIN_EXAMINED) {
      return false;
    }
    List<ExistingIndex> used =
        collection.indexes().stream().filter(it -> plan.isEmpty() || it.isIn(plan)).toList();
    return isCollectionScan()
        || (!used.isEmpty()
            && scan.branches().stream()
                .filter(Conditions::isBounded)
                .anyMatch(it -> used.stream().noneMatch(it.need(List.of(), false)::bounds)));
  }

  private void adviseJoin(CollectionScan scan, IndexCollation collation, long examined) {
    CollectionFacts from = collections.get(scan.namespace());
    if (from == null
        || !from.type().equals("collection")
        || from.documents() < MIN_JOINED
        || examined < from.documents() / 2
        || !scan.branches().stream().allMatch(Conditions::isBounded)) {
      return;
    }
    for (Conditions branch : scan.branches()) {
      IndexNeed need = arrays.apply(from).withOneAtMost(branch.need(scan.sort(), false));
      Optional<ExistingIndex> index =
          find(from, collation, it -> need.isServedBy(it) || need.bounds(it));
      if (index.isEmpty()) {
        want(from, collation, need, false, List.of());
      } else if (index.get().isHidden() || isNewer(index.get())) {
        notYetUsed(index.get());
      }
    }
  }

  private void adviseScan(
      CollectionScan scan, CollectionFacts collection, IndexCollation collation, long examined) {
    long returned = perOperation(totals.get(Measure.RETURNED));
    long skipped = perOperation(totals.get(Measure.SKIPPED));
    boolean isCounted =
        isMeasured()
            && scan.returnsMatches()
            && totals.get(Measure.OPEN_SORTS) == 0
            && !(has("$skip") && skipped == 0)
            && !List.of("count", "mapReduce").contains(shape.query().operation());
    Optional<Cause> obstacle =
        scan.branches().stream().flatMap(it -> obstacle(it, scan, isCounted).stream()).findFirst();
    boolean needsMost = needsMost(examined);
    boolean needsAll = needsMost && (returned + skipped) * 2 > examined;
    Optional<String> present = scan.branches().getFirst().onlyPresence();
    if (present.isPresent() && isCounted && !needsMost && !has("hint") && !has("truncated")) {
      adviseSparse(present.get(), collection, collation);
    } else if (obstacle.isPresent()) {
      refuse(
          has("truncated") ? Cause.TRUNCATED : obstacle.get(),
          Optional.empty(),
          isUnderstood(scan) && (scan.isOpaque() || needsAll));
    } else if (needsMost) {
      refuse(
          skipped > returned ? Cause.SKIP : Cause.NEEDS_MOST,
          Optional.empty(),
          isUnderstood(scan) && needsAll);
    } else if (has("hint")) {
      refuse(Cause.HINT);
    } else {
      List<String> notes = new ArrayList<>();
      if (scan.distinct().isPresent()) {
        notes.add("It helps only if few documents match, or many have the same value.");
      } else if (!isCounted || !scan.branches().stream().allMatch(Conditions::isCovered)) {
        notes.add(ONLY_IF_FEW);
      }
      scan.branches().forEach(it -> it.obstacle().flatMap(Cause::rewrite).ifPresent(notes::add));
      if (has("truncated")) {
        notes.add("The log omits a part of the query, which may need more fields.");
      }
      if (scan.branches().size() > 1) {
        notes.add("An $or uses indexes only when each of its branches has one.");
      }
      scan.branches().forEach(it -> adviseBranch(it, scan, collection, collation, notes));
    }
  }

  /**
   * Whether only its filter decides what it examines. An index can also save a sort, serve a join,
   * or skip from group to group.
   */
  private boolean isUnderstood(CollectionScan scan) {
    return isMeasured()
        && scan.isPlain()
        && totals.get(Measure.SORTS) == 0
        && !(isCollectionScan() && !scan.sort().isEmpty());
  }

  /** A sparse index has only the documents with the field. An ordinary one has all of them. */
  private void adviseSparse(String field, CollectionFacts collection, IndexCollation collation) {
    IndexNeed need = new IndexNeed(List.of(), List.of(), List.of(field));
    Optional<ExistingIndex> index =
        find(collection, collation, it -> it.isPartial() && need.bounds(it));
    if (index.isEmpty()) {
      want(collection, collation, need, true, List.of("It is sparse."));
    } else if (index.get().isIn(plan)) {
      refuse(Cause.INDEXED, index, false);
    } else {
      notYetUsed(index.get());
    }
  }

  /** What keeps an ordinary index from reducing the work. */
  private Optional<Cause> obstacle(Conditions branch, CollectionScan scan, boolean isCounted) {
    Optional<Cause> obstacle = branch.obstacle();
    if (branch.isBounded()) {
      return obstacle.filter(it -> (it == Cause.SEARCH || it == Cause.GEO) && !isCollectionScan());
    }
    if (obstacle.isPresent()) {
      return obstacle;
    }
    if (scan.isLimited() && !branch.need(scan.sort(), true).sort().isEmpty()) {
      return Optional.empty();
    }
    if (branch.isEmpty()) {
      return scan.rewrite()
          .or(() -> Optional.of(has("$skip") && scan.isLimited() ? Cause.SKIP : Cause.NO_FILTER));
    }
    // An index serves a negation if it excludes most documents, and only the log can show that.
    return isCounted ? Optional.empty() : Optional.of(Cause.UNSELECTIVE);
  }

  private void adviseBranch(
      Conditions branch,
      CollectionScan scan,
      CollectionFacts collection,
      IndexCollation collation,
      List<String> notes) {
    boolean mayStopEarly =
        scan.isLimited()
            && scan.branches().size() == 1
            && isCollectionScan()
            && totals.get(Measure.BELOW_LIMIT) * 2 <= totals.count();
    IndexNeed filtered = branch.need(scan.sort(), mayStopEarly);
    IndexNeed whole = scan.distinct().map(it -> Conditions.withLast(filtered, it)).orElse(filtered);
    IndexNeed need = arrays.apply(collection).withOneAtMost(whole);
    // A collection scan means that no index began with one of the fields then.
    Optional<ExistingIndex> found =
        find(collection, collation, it -> whole.isServedBy(it) || need.isServedBy(it))
            .or(() ->
                find(
                    collection,
                    collation,
                    it ->
                        isCollectionScan()
                            && !it.isHidden()
                            && need.bounds(it)
                            && (scan.branches().size() > 1 || isNewer(it))));
    if (found.isEmpty()) {
      boolean isQualified = need.equals(whole) || scan.distinct().isPresent();
      want(
          collection,
          collation,
          need,
          false,
          isQualified ? notes : Stream.concat(Stream.of(ONLY_IF_FEW), notes.stream()).toList());
      return;
    }
    ExistingIndex index = found.get();
    if (index.isHidden() || (isNewer(index) && !index.isIn(plan))) {
      notYetUsed(index);
    } else if (!index.isIn(plan)) {
      refuse(Cause.NOT_CHOSEN, found, false);
    } else if (!whole.isServedBy(index)) {
      refuse(need.equals(whole) ? Cause.INDEXED : Cause.ARRAYS, found, false);
    } else {
      // Of two ranges, or of a sort and a range, the other order can be better.
      boolean isBest =
          isUnderstood(scan)
              && scan.branches().size() == 1
              && branch.obstacle().isEmpty()
              && index.arrays().filter(List::isEmpty).isPresent()
              && whole.range().size() <= (whole.sort().isEmpty() ? 1 : 0);
      refuse(branch.obstacle().or(scan::rewrite).orElse(Cause.INDEXED), found, isBest);
    }
  }

  /** This explains the plan, whatever the other branches of an {@code $or} have. */
  private void notYetUsed(ExistingIndex index) {
    Cause cause = index.since().isEmpty() ? Cause.BUILDING : Cause.EXISTS_NOW;
    causes.addFirst(
        new NoIndex(shape, index.isHidden() ? Cause.HIDDEN : cause, List.of(index.name()), false));
  }

  /** An index that the query may use, or could if it weren't hidden. */
  private Optional<ExistingIndex> find(
      CollectionFacts collection, IndexCollation collation, Predicate<ExistingIndex> fits) {
    return collection.indexes().stream()
        .filter(it -> !it.key().isEmpty() && fits.test(it))
        .filter(it -> it.isOrdered() || it.type() == ExistingIndex.Type.HASHED)
        // There is only one index on _id alone, whatever the query's collation.
        .filter(it -> it.collation().matches(collation) || it.name().equals("_id_"))
        // Whether a partial index has the documents depends on values.
        .filter(it -> !it.isPartial() || it.isIn(plan) || isNewer(it))
        .min(Comparator.comparing(ExistingIndex::isHidden).thenComparing(it -> !it.isIn(plan)));
  }

  private boolean isNewer(ExistingIndex index) {
    return index.since().orElse(Instant.MAX).isAfter(totals.lastStart());
  }

  private void want(
      CollectionFacts collection,
      IndexCollation collation,
      IndexNeed need,
      boolean isSparse,
      List<String> notes) {
    List<String> fields = need.key().stream().map(ExistingIndex.KeyField::name).toList();
    Optional<ExistingIndex> wildcard =
        collection.indexes().stream()
            .filter(it -> it.type() == ExistingIndex.Type.WILDCARD && it.isIn(plan))
            .findFirst();
    if (fields.isEmpty() || fields.equals(List.of("_id"))) {
      refuse(Cause.UNKNOWN);
    } else if (wildcard.isPresent() && fields.size() == 1 && !has("$lookup")) {
      refuse(Cause.INDEXED, wildcard, false);
    } else if (collection.indexes().size() >= MAX_INDEXES) {
      refuse(Cause.TOO_MANY_INDEXES);
    } else {
      wanted.add(new Wanted(collection, collation, need, isSparse, shape, notes));
    }
  }

  private void refuse(Cause cause) {
    refuse(cause, Optional.empty(), false);
  }

  private void refuse(Cause cause, Optional<ExistingIndex> index, boolean isCertain) {
    causes.add(
        new NoIndex(shape, cause, index.map(ExistingIndex::name).stream().toList(), isCertain));
  }

  private boolean has(String stage) {
    return pipeline.valueStream().anyMatch(it -> it.has(stage));
  }

  private boolean isCollectionScan() {
    return plan.startsWith("COLLSCAN");
  }

  private boolean isMeasured() {
    return totals.get(Measure.MEASURED) > 0;
  }

  private long perOperation(long total) {
    return total / Math.max(1, totals.get(Measure.MEASURED));
  }
}
